package io.echofield.swarmkit.broker;

/**
 * Marks a CONNACK of the swarm's own broker to say that the member may publish the health of nodes
 * that are not connected there (K-15 in PROTOCOL.md). Earlier brokers close the connection of a
 * member that tries.
 */
public final class GatewayRight {
  /** Name of the user property in CONNACK; its value has no meaning. */
  public static final String PROPERTY = "gateway";

  private GatewayRight() {}
}
