package io.echofield.swarmkit.app.links;

import java.util.List;

/** The fields that {@link NearbyBrokers} adds to {@code link.list}. */
public record DiscoveryFields(List<UnusedBroker> unusedBrokers) {
  /** Cause: a broker of this swarm does not respond, or presents the wrong key. */
  public static final String NO_ANSWER = "no-answer";

  /** Cause: an anonymous connection to the broker received no beacon of this swarm. */
  public static final String NO_BEACON = "no-beacon";

  /** Cause: an unknown broker uses TLS or a non-default port, so it is not tried (N-3). */
  public static final String OTHER_PORT = "other-port";

  /** Cause: an embedded broker's announcement is not authenticated by a key of this swarm. */
  public static final String OTHER_SWARM = "other-swarm";

  /**
   * A broker that is announced on a local network, but that this node does not use.
   *
   * @param host the name of its machine
   * @param cause one of the constants above
   * @param link the URI of a link to the broker; empty if no link is possible
   */
  public record UnusedBroker(String host, String address, String cause, String link) {}
}
