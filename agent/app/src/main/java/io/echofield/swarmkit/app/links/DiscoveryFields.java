package io.echofield.swarmkit.app.links;

import java.util.List;

/** What {@link NearbyBrokers} adds to {@code link.list}. */
public record DiscoveryFields(List<UnusedBroker> unusedBrokers) {
  /** A broker of this swarm that does not answer, or not with its key. */
  public static final String NO_ANSWER = "no-answer";

  /** No beacon of this swarm has been read there without an account. */
  public static final String NO_BEACON = "no-beacon";

  /** Unknown brokers are tried only on the default port, without TLS (N-3). */
  public static final String OTHER_PORT = "other-port";

  /** An embedded broker whose proof is not by a key of this swarm. */
  public static final String OTHER_SWARM = "other-swarm";

  /**
   * A broker that is announced on a local network.
   *
   * @param host the name of its machine
   * @param cause one of the constants above
   * @param link the URI that would use it; empty if none would
   */
  public record UnusedBroker(String host, String address, String cause, String link) {}
}
