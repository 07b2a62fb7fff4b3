package io.echofield.swarmkit.feature.transfer.answers;

/** How a transfer can reach a machine. The constant names appear in JSON and must not change. */
public enum TransferRoute {
  FREE,
  METERED,
  /**
   * The machine is reachable only by radio, folder or USB drive, which do not support transfers.
   */
  NARROW,
  AWAY,
  UNKNOWN
}
