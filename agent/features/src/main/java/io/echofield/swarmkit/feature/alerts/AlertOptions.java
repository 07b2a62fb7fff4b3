package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.TopicPublisher;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The configuration and services that alerts need, besides the settings of {@link AlertsModule}.
 *
 * @param destinations {@code notices.to}
 * @param heartbeatUrl {@code notices.alive}
 * @param intermittent whether this machine may be away without notice
 * @param topics publishes on the node's brokers
 * @param brokerStarting whether the node's own broker is starting
 */
public record AlertOptions(
    List<Destination> destinations,
    Optional<String> heartbeatUrl,
    boolean intermittent,
    Proxies proxies,
    TopicPublisher topics,
    BooleanSupplier brokerStarting) {
  /** Leaves out the addresses, which may contain secrets. */
  @Override
  public String toString() {
    return "AlertOptions";
  }
}
