package io.echofield.swarmkit.broker;

/**
 * A CONNACK property by which the embedded broker allows a member to publish the health of nodes
 * that are not connected to it (K-15 in PROTOCOL.md). Members publish none without it.
 */
public final class GatewayRight {
  /** Name of the user property in CONNACK; its value has no meaning. */
  public static final String PROPERTY = "gateway";

  private GatewayRight() {}
}
