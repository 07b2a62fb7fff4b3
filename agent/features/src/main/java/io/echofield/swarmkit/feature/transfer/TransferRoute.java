package io.echofield.swarmkit.feature.transfer;

/** How a transfer can reach a machine. The names are released JSON. */
public enum TransferRoute {
  FREE,
  METERED,
  /** Only a radio, folder or USB drive leads there, and these carry no transfers. */
  NARROW,
  AWAY,
  UNKNOWN
}
