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
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiPredicate;
import javax.jmdns.JmDNS;
import javax.jmdns.ServiceEvent;
import javax.jmdns.ServiceInfo;
import javax.jmdns.ServiceListener;
import javax.jmdns.impl.JmDNSImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces and finds brokers by multicast DNS (RFC 6762 and 6763) as {@code _mqtt._tcp}, on each
 * network of this machine. One thread calls it; no call waits for other machines.
 */
public final class Mdns implements AutoCloseable {
  /**
   * Maximum number of services that are remembered. If there are more, brokers of this swarm
   * replace others.
   */
  static final int BROKERS_MAX = 64;

  /** Maximum number of names in the JmDNS cache. More indicate a flood, and JmDNS is restarted. */
  static final int NAMES_MAX = 4_000;

  private static final Logger LOG = LoggerFactory.getLogger(Mdns.class);
  private static final String TYPE = "_mqtt._tcp.local.";
  private static final String TLS_TYPE = "_secure-mqtt._tcp.local.";
  private static final int TLS_PORT = 8883;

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
    List<Network> closing = new ArrayList<>();
    for (Attachment old : List.copyOf(responderByAttachment.keySet())) {
      if (!present.contains(old) || responderByAttachment.get(old).needsRestart()) {
        responderByAttachment.remove(old).close();
        closing.add(old.network());
        LOG.info("mdns={} state=ended", old.network().localAddress().getHostAddress());
      }
    }
    for (Attachment attachment : present) {
      // Wait for the next refresh, or the withdrawal of the old announcement may cancel the new
      // one.
      boolean withdrawing = advertisement.isPresent() && closing.contains(attachment.network());
      if (!responderByAttachment.containsKey(attachment) && !withdrawing) {
        open(attachment);
      }
    }
    for (Responder responder : responderByAttachment.values()) {
      responder.announce(own);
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
    responderByAttachment.values().forEach(responder -> all.addAll(responder.brokerByKey.values()));
    return all;
  }

  /** Withdraws the announcement in the background, which takes the library two seconds. */
  @Override
  public void close() {
    responderByAttachment.values().forEach(Responder::close);
    responderByAttachment.clear();
  }

  private static String key(ServiceEvent event) {
    return event.getName() + "." + event.getType();
  }

  /** Multicast DNS on one network. The library calls the listener on threads of its own. */
  private final class Responder implements ServiceListener {
    private final Network network;
    private final JmDNS jmdns;
    private final Map<String, DiscoveredBroker> brokerByKey = new ConcurrentSkipListMap<>();
    private Optional<MdnsAdvertisement> advertisement = Optional.empty();

    Responder(Network network) throws IOException {
      this.network = network;
      String host = "echofield-" + node;
      // Supply a host name to prevent a reverse DNS lookup by the library.
      InetAddress own = InetAddress.getByAddress(host, network.localAddress().getAddress());
      this.jmdns = JmDNS.create(own, host);
      jmdns.addServiceListener(TYPE, this);
      jmdns.addServiceListener(TLS_TYPE, this);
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
          jmdns.registerService(ServiceInfo.create(TYPE, node.text(), broker.port(), 0, 0, text));
        } catch (IOException e) {
          LOG.warn("mdns=not-announced reason=\"{}\"", e.getMessage());
        }
      }
    }

    void query() {
      if (jmdns instanceof JmDNSImpl known) {
        known.startServiceResolver(TYPE);
        known.startServiceResolver(TLS_TYPE);
      }
    }

    /**
     * Whether JmDNS must be restarted: its cache is flooded, or it gave up after failing to reopen
     * its socket.
     */
    boolean needsRestart() {
      return jmdns instanceof JmDNSImpl known
          && (known.isCanceled()
              || known.getSocket() == null
              || known.getCache().size() > NAMES_MAX);
    }

    @Override
    public void serviceAdded(ServiceEvent event) {
      jmdns.requestServiceInfo(event.getType(), event.getName(), true);
    }

    @Override
    public void serviceRemoved(ServiceEvent event) {
      brokerByKey.remove(key(event));
    }

    @Override
    public void serviceResolved(ServiceEvent event) {
      ServiceInfo info = event.getInfo();
      List<String> addresses = new ArrayList<>();
      for (InetAddress address : info.getInetAddresses()) {
        if (network.hasNeighbour(address)) {
          addresses.add(address.getHostAddress());
        }
      }
      LOG.debug("mdns seen={} at={} port={}", event.getName(), addresses, info.getPort());
      if (addresses.isEmpty() || info.getPort() < 1 || info.getPort() > 65_535) {
        brokerByKey.remove(key(event));
        return;
      }
      Optional<TxtRecord> claim = TxtRecord.read(info::getPropertyString);
      boolean isVerified = claim.filter(one -> verifier.test(one, info.getPort())).isPresent();
      if (brokerByKey.containsKey(key(event)) || tryMakeRoom(isVerified)) {
        String host = NodeId.nearest(info.getServer().replaceFirst("[.].*", "")).text();
        boolean tls = TLS_TYPE.equalsIgnoreCase(event.getType()) || info.getPort() == TLS_PORT;
        brokerByKey.put(
            key(event),
            new DiscoveredBroker(key(event), host, addresses, info.getPort(), tls, claim));
      }
    }

    /**
     * Makes room for another service if possible. A broker of this swarm may evict an unrelated
     * broker.
     */
    private boolean tryMakeRoom(boolean isVerified) {
      if (brokerByKey.size() < BROKERS_MAX) {
        return true;
      }
      return isVerified
          && brokerByKey
              .values()
              .removeIf(
                  one -> one.claim().filter(claim -> verifier.test(claim, one.port())).isEmpty());
    }

    void close() {
      Daemons.start(
          "mdns-close",
          () -> {
            try {
              jmdns.close();
            } catch (IOException e) {
              LOG.debug("mdns reason=\"{}\"", e.getMessage());
            }
          });
    }
  }
}
