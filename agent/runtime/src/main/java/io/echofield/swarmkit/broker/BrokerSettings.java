package io.echofield.swarmkit.broker;

import io.echofield.swarmkit.core.id.Bytes;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The configuration of a local broker.
 *
 * @param bind address of the plain listener: loopback, or any address if {@code insecure} is set
 * @param port 1 to 65,535, or 0 for a free one
 * @param folder where the broker stores its files; created if missing
 * @param topicRoot first topic level of the swarm
 * @param anonymous what a client without a user name may do
 * @param tls the listener for other machines
 * @param insecure allows a plain listener beyond loopback, so that anyone on that network can read
 *     passwords and messages
 * @param access the accounts at the start; {@link LocalBroker#admit} replaces them
 */
public record BrokerSettings(
    String bind,
    int port,
    Path folder,
    String topicRoot,
    Anonymous anonymous,
    Optional<TlsListener> tls,
    boolean insecure,
    BrokerAccess access) {
  /** The permissions of anonymous clients on the loopback listener. */
  public enum Anonymous {
    /** Anonymous clients may only subscribe to {@code <root>/health/#}. */
    HEALTH,
    /** Anonymous clients cannot connect. */
    NONE
  }

  public BrokerSettings {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("broker port must be 0 to 65535 but was " + port);
    }
  }

  /** Returns the secret from which node passwords on the plain listener are derived. */
  public Bytes accountKey() {
    return access.accountKey();
  }
}
