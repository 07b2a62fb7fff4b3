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

  private record Place(LinkName name, HostPort address, Optional<Bytes> pin) {}

  private final List<Place> places;

  ConfiguredLinks(Collection<LinkSetting> links) {
    this.places =
        links.stream()
            .flatMap(link -> link instanceof MqttLinkSetting mqtt ? places(mqtt) : Stream.empty())
            .toList();
  }

  private static Stream<Place> places(MqttLinkSetting mqtt) {
    return mqtt.brokers().stream()
        .map(address -> new Place(mqtt.name(), address, LinkModule.pin(mqtt.security())));
  }

  /** Returns whether a configured link expects a broker with this key. */
  boolean know(Bytes pin) {
    return places.stream().anyMatch(place -> place.pin().equals(Optional.of(pin)));
  }

  /**
   * Returns whether a configured link leads to this broker: by its address, or by its key as long
   * as that link works.
   *
   * @param host name of the broker's machine on the local network
   * @param pin empty if the broker has no key
   * @param states the status of every link
   */
  boolean leadTo(
      List<HostPort> addresses,
      String host,
      Bytes pin,
      Map<LinkName, LinkStatus> states,
      long now) {
    return places.stream()
        .anyMatch(
            place ->
                addresses.contains(place.address())
                    || isNamed(place.address(), host, addresses)
                    || (!pin.isEmpty()
                        && place.pin().equals(Optional.of(pin))
                        && serves(states.get(place.name()), now)));
  }

  /** Compares names such as {@code mast-1.local} or {@code mast-1} without asking a name server. */
  private static boolean isNamed(HostPort place, String host, List<HostPort> addresses) {
    boolean same = place.host().equals(host) || place.host().equals(host + ".local");
    return same && addresses.stream().anyMatch(address -> address.port() == place.port());
  }

  private static boolean serves(LinkStatus status, long now) {
    return status != null
        && (status.state() == LinkStatus.State.UP
            || now - status.sinceWallMillis() < DOWN_MILLIS_MAX);
  }
}
