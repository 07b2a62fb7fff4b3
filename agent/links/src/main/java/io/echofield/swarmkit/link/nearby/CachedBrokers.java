package io.echofield.swarmkit.link.nearby;

import io.echofield.swarmkit.core.id.NodeId;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.jmdns.ServiceInfo;
import javax.jmdns.impl.DNSCache;
import javax.jmdns.impl.DNSRecord;

/**
 * Reads the announced brokers from the records that JmDNS has received on one network. Thread-safe.
 *
 * <p>The events of JmDNS are no substitute. It reports a service as resolved both before and after
 * its TXT record arrives, from two threads in any order, and never repeats an event.
 */
final class CachedBrokers {
  static final String TYPE = "_mqtt._tcp.local.";
  static final String TLS_TYPE = "_secure-mqtt._tcp.local.";

  /** Maximum number of brokers that are listed. Those of this swarm come first. */
  static final int BROKERS_MAX = 64;

  private static final int TLS_PORT = 8883;

  private final DNSCache cache;
  private final Network network;
  private final BiPredicate<TxtRecord, Integer> verifier;

  CachedBrokers(DNSCache cache, Network network, BiPredicate<TxtRecord, Integer> verifier) {
    this.cache = cache;
    this.network = network;
    this.verifier = verifier;
  }

  /** Returns the brokers of other machines, in a stable order. */
  List<DiscoveredBroker> read() {
    Map<Boolean, List<DiscoveredBroker>> byVerified =
        Stream.of(TYPE, TLS_TYPE)
            .flatMap(type -> records(type, DNSRecord.Pointer.class))
            .flatMap(this::brokerIfValid)
            .sorted(Comparator.comparing(DiscoveredBroker::key))
            .collect(
                Collectors.partitioningBy(one ->
                    one.claim().filter(claim -> verifier.test(claim, one.port())).isPresent()));
    return Stream.concat(byVerified.get(true).stream(), byVerified.get(false).stream())
        .limit(BROKERS_MAX)
        .toList();
  }

  private Stream<DiscoveredBroker> brokerIfValid(DNSRecord.Pointer pointer) {
    try {
      return broker(pointer).stream();
    } catch (RuntimeException e) {
      return Stream.empty(); // JmDNS throws for some malformed records, which must hide no others.
    }
  }

  private Optional<DiscoveredBroker> broker(DNSRecord.Pointer pointer) {
    String name = pointer.getAlias();
    Optional<ServiceInfo> service =
        records(name, DNSRecord.Service.class).findFirst().map(DNSRecord::getServiceInfo);
    int port = service.map(ServiceInfo::getPort).orElse(0);
    String server = service.map(ServiceInfo::getServer).orElse("");
    List<String> addresses =
        records(server, DNSRecord.Address.class)
            .flatMap(address -> Stream.of(address.getServiceInfo().getInetAddresses()))
            .filter(network::hasNeighbour)
            .map(InetAddress::getHostAddress)
            .distinct()
            .sorted()
            .toList();
    if (port == 0 || addresses.isEmpty()) {
      return Optional.empty();
    }
    Optional<TxtRecord> claim =
        records(name, DNSRecord.Text.class)
            .findFirst()
            .flatMap(text -> TxtRecord.read(text.getServiceInfo()::getPropertyString));
    String host = NodeId.nearest(server.replaceFirst("[.].*", "")).text();
    boolean tls = TLS_TYPE.equalsIgnoreCase(pointer.getName()) || port == TLS_PORT;
    return Optional.of(new DiscoveredBroker(name, host, addresses, port, tls, claim));
  }

  private <T extends DNSRecord> Stream<T> records(String name, Class<T> kind) {
    long nowMillis = System.currentTimeMillis();
    return cache.getDNSEntryList(name).stream()
        .filter(entry -> kind.isInstance(entry) && !entry.isExpired(nowMillis))
        .map(kind::cast);
  }
}
