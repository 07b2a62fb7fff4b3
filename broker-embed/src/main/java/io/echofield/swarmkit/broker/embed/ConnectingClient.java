package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.Optional;

/**
 * A client that wants to connect, with everything that the access policy needs.
 *
 * @param origin how the client reached the broker
 * @param keepAliveSeconds the value that will apply; 0 means that the connection is never checked
 */
record ConnectingClient(
    String clientId,
    Optional<String> userName,
    Optional<Bytes> password,
    Optional<String> willTopic,
    Origin origin,
    int keepAliveSeconds) {

  /** Where a connection comes from, and which listener accepted it. */
  enum Origin {
    /** The TLS listener, from any machine. */
    TLS,
    /** The plain listener, from this machine. */
    PLAIN_LOOPBACK,
    /** The plain listener, from another machine; possible only if the owner allows it. */
    PLAIN_NETWORK
  }
}
