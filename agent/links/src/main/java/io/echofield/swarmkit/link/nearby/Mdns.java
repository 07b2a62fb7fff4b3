package io.echofield.swarmkit.link.nearby;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import javax.jmdns.ServiceEvent;
import javax.jmdns.ServiceInfo;
import javax.jmdns.ServiceListener;
import javax.jmdns.impl.DNSRecord;
import javax.jmdns.impl.JmDNSImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces and finds brokers by multicast DNS (RFC 6762 and 6763) as {@code _mqtt._tcp}, on each
 * network of this machine. One thread calls it; no call waits for other machines.
 */
public final class Mdns implements AutoCloseable {

  /** Maximum number of names in the JmDNS cache. More indicate a flood, and JmDNS is restarted. */
  static final int NAMES_MAX = 4_000;

  private static final Logger LOG = LoggerFactory.getLogger(Mdns.class);

  // Set at construction.
  private final NodeId node;
  private final BiPredicate<TxtRecord, Integer> verifier;

  // Confined to the calling thread.
  private final Map<Attachment, Responder> responderByAttachment = new LinkedHashMap<>();
  private Optional<MdnsAdvertisement> advertisement = Optional.empty();

  /**
   * @param node names this machine on the network
   * @param verifier tests whether a TXT record is valid for a port; must be thread-safe
   */
  public Mdns(NodeId node, BiPredicate<TxtRecord, Integer> verifier) {
    this.node = node;
    this.verifier = verifier;
  }

  /**
   * Follows changes of the machine's networks and announces the broker on each. Must be called
   * regularly.
   */
  public void refresh(Optional<MdnsAdvertisement> own) {
    List<Attachment> present = Attachment.all();
    List<Attachment> closing = new ArrayList<>();
    for (Attachment old : List.copyOf(responderByAttachment.keySet())) {
      if (!present.contains(old) || responderByAttachment.get(old).needsRestart()) {
        responderByAttachment.remove(old).close();
        closing.add(old);
        LOG.info("mdns={} state=ended", old.network().localAddress().getHostAddress());
      }
    }
    for (Attachment attachment : present) {
      // Wait for the next refresh, or the old responder's end may cancel the new announcement. On
      // an
      // adapter that has kept its index, it may also end the new membership of the multicast group.
      boolean waits =
          closing.stream()
              .filter(old -> old.network().equals(attachment.network()))
              .anyMatch(old -> advertisement.isPresent() || old.index() == attachment.index());
      if (!responderByAttachment.containsKey(attachment) && !waits) {
        open(attachment);
      }
    }
    for (Responder responder : responderByAttachment.values()) {
      responder.announce(own);
      responder.hasChanges = true; // Keys change and records are renewed without notice.
    }
    if (!own.equals(advertisement)) {
      own.ifPresent(broker -> LOG.info("mdns=announced port={}", broker.port()));
      advertisement = own;
    }
  }

  private void open(Attachment attachment) {
    Network network = attachment.network();
    try {
      responderByAttachment.put(attachment, new Responder(network));
      LOG.info("mdns={} state=up", network.localAddress().getHostAddress());
    } catch (IOException e) {
      LOG.debug("mdns={} reason=\"{}\"", network.localAddress().getHostAddress(), e.getMessage());
    }
  }

  /** Asks for brokers again. The library asks only at its start, and announcements can be lost. */
  public void queryAgain() {
    responderByAttachment.values().forEach(Responder::query);
  }

  /** Whether a broker of this node is announced. */
  public boolean isAnnouncing() {
    return advertisement.isPresent();
  }

  /** Returns the brokers that are currently advertised by others, in a stable order. */
  public List<DiscoveredBroker> discoveredBrokers() {
    List<DiscoveredBroker> all = new ArrayList<>();
    responderByAttachment.values().forEach(responder -> all.addAll(responder.brokers()));
    return all;
  }

  /** Withdraws the announcement in the background, which takes the library two seconds. */
  @Override
  public void close() {
    responderByAttachment.values().forEach(Responder::close);
    responderByAttachment.clear();
  }

  /**
   * Multicast DNS on one network. It is a listener only so that JmDNS requests and renews records.
   */
  private final class Responder implements ServiceListener {
    private final JmDNSImpl jmdns;
    private final CachedBrokers cache;

    // Also set by the threads of JmDNS.
    private volatile boolean hasChanges;
    private volatile boolean hasFailed;

    private List<DiscoveredBroker> brokers = List.of();
    private Optional<MdnsAdvertisement> advertisement = Optional.empty();

    Responder(Network network) throws IOException {

      String host = "echofield-" + node;
      // Supply a host name to prevent a reverse DNS lookup by the library.
      InetAddress own = InetAddress.getByAddress(host, network.localAddress().getAddress());
      this.jmdns =
          new JmDNSImpl(own, host) {
            @Override
            public void updateRecord(long now, DNSRecord record, Operation operation) {
              hasChanges = true;
              super.updateRecord(now, record, operation);
            }

            // Its own recovery uses the old adapter, and makes close() leave its threads running.
            @Override
            public void recover() {
              hasFailed = true;
            }
          };
      this.cache = new CachedBrokers(jmdns.getCache(), network, verifier);
      jmdns.addServiceListener(CachedBrokers.TYPE, this);
      jmdns.addServiceListener(CachedBrokers.TLS_TYPE, this);
    }

    void announce(Optional<MdnsAdvertisement> own) {
      if (own.equals(advertisement)) {
        return;
      }
      jmdns.unregisterAllServices();
      advertisement = own;
      if (own.isPresent()) {
        MdnsAdvertisement broker = own.get();
        Map<String, String> text = broker.claim().map(TxtRecord::text).orElseGet(TreeMap::new);
        try {
          jmdns.registerService(
              ServiceInfo.create(CachedBrokers.TYPE, node.text(), broker.port(), 0, 0, text));
        } catch (IOException e) {
          LOG.warn("mdns=not-announced reason=\"{}\"", e.getMessage());
        }
      }
    }

    void query() {
      jmdns.startServiceResolver(CachedBrokers.TYPE);
      jmdns.startServiceResolver(CachedBrokers.TLS_TYPE);
    }

    List<DiscoveredBroker> brokers() {
      if (hasChanges) {
        hasChanges = false;
        brokers = cache.read();
      }
      return brokers;
    }

    /** Whether JmDNS has failed to use its socket, has closed itself, or has a flooded cache. */
    boolean needsRestart() {
      return hasFailed
          || jmdns.isCanceling()
          || jmdns.isCanceled()
          || jmdns.getCache().size() > NAMES_MAX;
    }

    @Override
    public void serviceAdded(ServiceEvent event) {}

    @Override
    public void serviceRemoved(ServiceEvent event) {}

    @Override
    public void serviceResolved(ServiceEvent event) {}

    void close() {
      Daemons.start("mdns-close", jmdns::close);
    }
  }
}
