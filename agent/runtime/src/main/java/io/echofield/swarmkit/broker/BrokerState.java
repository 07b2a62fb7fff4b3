package io.echofield.swarmkit.broker;

/**
 * What a local broker is doing. {@code RESTARTING} means that it died and its supervisor will start
 * it again.
 */
public enum BrokerState {
  RUNNING,
  RESTARTING,
  STOPPED
}
