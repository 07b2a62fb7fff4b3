package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.LinkStatus;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines whether a configured link already connects to a given broker. */
final class ConfiguredLinks {
  /** Downtime of a link after which its broker may have moved to another address. */
  static final long DOWN_MILLIS_MAX = 10_000;

  private record Endpoint(LinkName name, HostPort address, Optional<Bytes> pin) {}

  private final List<Endpoint> endpoints;

  ConfiguredLinks(Collection<LinkSetting> links) {
    this.endpoints =
        links.stream()
            .flatMap(
                link -> link instanceof MqttLinkSetting mqtt ? endpointsOf(mqtt) : Stream.empty())
            .toList();
  }

  private static Stream<Endpoint> endpointsOf(MqttLinkSetting mqtt) {
    return mqtt.brokers().stream()
        .map(address -> new Endpoint(mqtt.name(), address, LinkModule.pin(mqtt.security())));
  }

  /** Returns whether a configured link expects a broker with this key. */
  boolean hasPin(Bytes pin) {
    return endpoints.stream().anyMatch(endpoint -> endpoint.pin().equals(Optional.of(pin)));
  }

  /**
   * Returns whether this broker is already covered by a configured link with the same address, or
   * by a working link with the same key.
   *
   * @param host name of the broker's machine on the local network
   * @param pin empty if the broker has no key
   * @param states the status of every link
   */
  boolean connectsTo(
      List<HostPort> addresses,
      String host,
      Bytes pin,
      Map<LinkName, LinkStatus> states,
      long now) {
    return endpoints.stream()
        .anyMatch(endpoint ->
            addresses.contains(endpoint.address())
                || matchesHostName(endpoint.address(), host, addresses)
                || (!pin.isEmpty()
                    && endpoint.pin().equals(Optional.of(pin))
                    && wasRecentlyUp(states.get(endpoint.name()), now)));
  }

  /** Compares names such as {@code mast-1.local} or {@code mast-1} without asking a name server. */
  private static boolean matchesHostName(HostPort endpoint, String host, List<HostPort> addresses) {
    boolean same = endpoint.host().equals(host) || endpoint.host().equals(host + ".local");
    return same && addresses.stream().anyMatch(address -> address.port() == endpoint.port());
  }

  private static boolean wasRecentlyUp(LinkStatus status, long now) {
    return status != null
        && (status.state() == LinkStatus.State.UP
            || now - status.sinceWallMillis() < DOWN_MILLIS_MAX);
  }
}
