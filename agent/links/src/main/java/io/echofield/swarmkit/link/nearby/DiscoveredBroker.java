package io.echofield.swarmkit.link.nearby;

import java.util.List;
import java.util.Optional;

/**
 * A broker's unverified mDNS announcement.
 *
 * @param key an opaque string that identifies the broker on this network
 * @param host its name on the local network, {@code [a-z0-9-]{1,32}}
 * @param addresses IP addresses on the local network, at least one
 * @param port 1 to 65,535
 * @param tls whether its service type or port is that of MQTT over TLS
 * @param claim the TXT record that links it to a node; empty for other brokers
 */
public record DiscoveredBroker(
    String key,
    String host,
    List<String> addresses,
    int port,
    boolean tls,
    Optional<TxtRecord> claim) {
  public DiscoveredBroker {
    addresses = List.copyOf(addresses);
  }
}
