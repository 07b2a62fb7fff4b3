package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.links.DiscoveryFields.UnusedBroker;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.settings.links.BrokerSelection;
import io.echofield.swarmkit.app.settings.links.BrokerSelection.Candidate;
import io.echofield.swarmkit.app.settings.links.LinkNames;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.nearby.BeaconProbe;
import io.echofield.swarmkit.link.nearby.DiscoveredBroker;
import io.echofield.swarmkit.link.nearby.Mdns;
import io.echofield.swarmkit.link.nearby.MdnsAdvertisement;
import io.echofield.swarmkit.link.nearby.TxtRecord;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.wire.EntryWire;
import io.echofield.swarmkit.wire.FrameKeys;
import io.echofield.swarmkit.wire.FrameWire;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces the node's broker on the local network, and connects to other brokers of the swarm that
 * are announced there.
 *
 * <p>One thread polls every second, and another probes new brokers. Neither delays the node's
 * startup.
 */
public final class NearbyBrokers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NearbyBrokers.class);
  private static final long POLL_MILLIS = 1_000;

  /** Number of polls between renewals of the announcement. Interfaces and keys change rarely. */
  private static final int POLLS_PER_REFRESH = 10;

  /** Number of polls between mDNS queries while the node has no peer. */
  private static final int POLLS_PER_QUERY = 60;

  /** Maximum number of a broker's addresses that one probe tries. */
  private static final int PROBED_ADDRESSES_MAX = 4;

  /**
   * Maximum number of unused brokers that are listed, and logged per run, since anyone can announce
   * any number.
   */
  private static final int UNUSED_BROKERS_MAX = 16;

  // Set at construction.
  private final Settings settings;
  private final Identity identity;
  private final NodeDriver driver;
  private final LinkModule links;
  private final Supplier<Optional<OwnBroker>> ownBroker;
  private final ConfiguredLinks configuredLinks;
  private final ScheduledExecutorService watcher = Daemons.timer("nearby");
  private final ScheduledExecutorService prober = Daemons.timer("nearby-probe");

  // Confined to the watcher thread.
  private final Mdns mdns;
  private final BrokerSelection selection;
  private final Map<LinkName, CompletableFuture<Void>> closingLinks = new TreeMap<>();
  private final Set<UnusedBroker> loggedBrokers = new HashSet<>();
  private int pollCount;

  // Readable from any thread.
  private volatile List<DiscoveredBroker> discoveredBrokers = List.of();
  private volatile List<UnusedBroker> unusedBrokers = List.of();

  /**
   * The port and key pin with which peers connect to this node's broker.
   *
   * @param pin the pin of the broker's key; empty if it listens without TLS
   */
  public record OwnBroker(int port, Bytes pin) {}

  /**
   * Creates the discovery service. {@code ownBroker} returns the node's broker; empty while no
   * other machine can reach it.
   */
  public NearbyBrokers(
      Settings settings,
      Identity identity,
      NodeDriver driver,
      LinkModule links,
      Supplier<Optional<OwnBroker>> ownBroker) {
    this.settings = settings;
    this.identity = identity;
    this.driver = driver;
    this.links = links;
    this.ownBroker = ownBroker;
    this.configuredLinks = new ConfiguredLinks(settings.links());
    this.mdns = new Mdns(settings.nodeId(), this::belongsToSwarm);
    this.selection = new BrokerSelection(LinkNames.all(settings));
  }

  /** Starts discovery in the background. */
  public void start() {
    // Delay the first poll, because small machines are busy while the node starts.
    var _ =
        watcher.scheduleWithFixedDelay(this::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns the announced addresses of a broker whose key begins with {@code pin}. Thread-safe. */
  public List<HostPort> addressesOf(Bytes pin) {
    return addressesOf(pin, discoveredBrokers);
  }

  /**
   * Returns the addresses of a broker whose key begins with {@code pin}, among these announcements.
   */
  public static List<HostPort> addressesOf(Bytes pin, List<DiscoveredBroker> discoveredBrokers) {
    return discoveredBrokers.stream()
        .filter(one -> one.claim().filter(claim -> claim.pin().startsWith(pin)).isPresent())
        .flatMap(one -> addresses(one).stream())
        .toList();
  }

  /** Returns the announced brokers that the node cannot use automatically. Thread-safe. */
  public DiscoveryFields fields() {
    return new DiscoveryFields(unusedBrokers);
  }

  private void poll() {
    try {
      if (pollCount++ % POLLS_PER_REFRESH == 0
          || ownBroker.get().isPresent() != mdns.isAnnouncing()) {
        mdns.refresh(ownBroker.get().map(this::announcement));
      }
      if (pollCount % POLLS_PER_QUERY == 0 && hasNoPeers()) {
        mdns.queryAgain();
      }
      discoveredBrokers = mdns.discoveredBrokers();
      updateLinks();
    } catch (RuntimeException e) {
      LOG.warn("mdns reason=\"{}\"", e.toString(), e);
    }
  }

  private boolean hasNoPeers() {
    return driver
        .query(node ->
            node.links().stream()
                .filter(link -> link.up() && !node.isRadio(link.name()))
                .allMatch(link -> link.peers().isEmpty()))
        .join();
  }

  private MdnsAdvertisement announcement(OwnBroker broker) {
    // A plain connection would reveal a member's password, so the announcement does not invite
    // members.
    boolean forMembers = !broker.pin().isEmpty() || identity.swarm().open();
    return new MdnsAdvertisement(
        settings.nodeId(),
        broker.port(),
        forMembers
            ? Optional.of(
                TxtRecord.of(settings.nodeId(), broker.pin(), broker.port(), keys().current()))
            : Optional.empty());
  }

  private FrameKeys keys() {
    return identity.keys().get();
  }

  private void updateLinks() {
    Map<LinkName, LinkStatus> states = new TreeMap<>();
    driver.links().forEach(link -> states.put(link.name(), link.status()));
    Map<String, Candidate> seen = new TreeMap<>();
    Set<String> covered = new HashSet<>();
    for (DiscoveredBroker sighting : discoveredBrokers) {
      Optional<Candidate> candidate = candidate(sighting);
      if (candidate.isPresent()) {
        seen.merge(candidate.get().id(), candidate.get(), NearbyBrokers::merge);
        if (hasConfiguredLink(sighting, states)) {
          covered.add(candidate.get().id());
        }
      }
    }
    closingLinks.values().removeIf(CompletableFuture::isDone);
    Set<LinkName> up = new HashSet<>();
    states.forEach((name, status) -> {
      if (status.found() && status.state() == LinkStatus.State.UP) {
        up.add(name);
      }
    });
    BrokerSelection.Step step = selection.poll(seen.values(), covered, up, LinkThread.monoMillis());
    step.linksToClose().forEach(this::closeLink);
    step.linksToOpen().forEach(this::openLink);
    step.brokerToProbe().ifPresent(candidate -> prober.execute(() -> probe(candidate)));
    updateUnusedBrokers(states);
  }

  private void updateUnusedBrokers(Map<LinkName, LinkStatus> states) {
    unusedBrokers =
        discoveredBrokers.stream()
            .filter(sighting -> !hasConfiguredLink(sighting, states))
            .flatMap(sighting -> asUnused(sighting).stream())
            .distinct()
            .sorted(Comparator.comparing(UnusedBroker::cause))
            .limit(UNUSED_BROKERS_MAX)
            .toList();
    for (UnusedBroker broker : unusedBrokers) {
      if (broker.cause().equals(DiscoveryFields.OTHER_PORT)
          && loggedBrokers.size() < UNUSED_BROKERS_MAX
          && loggedBrokers.add(broker)) {
        LOG.info("mdns=not-used broker={} next=\"echofield doctor\"", broker.link());
      }
    }
  }

  private Optional<UnusedBroker> asUnused(DiscoveredBroker sighting) {
    HostPort endpoint = addresses(sighting).getFirst();
    BiFunction<String, String, UnusedBroker> row =
        (cause, link) -> new UnusedBroker(sighting.host(), endpoint.text(), cause, link);
    Optional<Candidate> candidate = candidate(sighting);
    if (candidate.isPresent()) {
      return candidate
          .filter(selection::isUnverified)
          .map(one ->
              row.apply(
                  one.thirdParty() ? DiscoveryFields.NO_BEACON : DiscoveryFields.NO_ANSWER,
                  one.link(endpoint)));
    }
    if (sighting.claim().isEmpty()) {
      String scheme = sighting.tls() ? "mqtts://" : "mqtt://";
      return Optional.of(row.apply(DiscoveryFields.OTHER_PORT, scheme + endpoint.text()));
    }
    return sighting
        .claim()
        .filter(claim -> !belongsToSwarm(claim, sighting.port()))
        .map(claim -> row.apply(DiscoveryFields.OTHER_SWARM, ""));
  }

  /** Merges two announcements of one broker on different networks. */
  private static Candidate merge(Candidate one, Candidate other) {
    List<HostPort> places = new ArrayList<>(one.addresses());
    other.addresses().stream().filter(endpoint -> !places.contains(endpoint)).forEach(places::add);
    return new Candidate(
        one.id(), one.owner(), one.thirdParty(), one.pin(), one.urlFormat(), places);
  }

  private static List<HostPort> addresses(DiscoveredBroker sighting) {
    return sighting.addresses().stream()
        .map(address -> new HostPort(address, sighting.port()))
        .toList();
  }

  /** Returns whether a node of this swarm vouches for the broker. */
  private boolean belongsToSwarm(TxtRecord claim, int port) {
    FrameKeys now = keys();
    boolean known = !claim.pin().isEmpty() && configuredLinks.hasPin(claim.pin());
    return known
        || ((identity.swarm().open() || !claim.pin().isEmpty())
            && (claim.verify(now.current(), port)
                || now.accepted().stream().anyMatch(key -> claim.verify(key, port))));
  }

  /**
   * Converts an announcement to a link candidate; empty for this node's own broker and for those of
   * other swarms.
   */
  private Optional<Candidate> candidate(DiscoveredBroker sighting) {
    List<HostPort> places = addresses(sighting);
    if (sighting.claim().isEmpty()) {
      // Anybody can announce any port of another machine, so only the default port is tried.
      return sighting.port() == MqttLinkSetting.PORT_DEFAULT && !sighting.tls()
          ? Optional.of(
              new Candidate(
                  places.getFirst().text(),
                  NodeId.nearest(sighting.host()),
                  true,
                  Bytes.EMPTY,
                  "mqtt://%s",
                  places))
          : Optional.empty();
    }
    TxtRecord claim = sighting.claim().get();
    boolean isSelf = ownBroker.get().filter(self -> self.pin().equals(claim.pin())).isPresent();
    if (!belongsToSwarm(claim, sighting.port()) || (isSelf && !claim.pin().isEmpty())) {
      return Optional.empty();
    }
    if (claim.pin().isEmpty()) {
      return Optional.of(
          new Candidate(
              claim.node().text(),
              claim.node(),
              false,
              Bytes.EMPTY,
              "mqtt://%s?swarm=true",
              places));
    }
    String pin = claim.pin().base64Url();
    return Optional.of(
        new Candidate(
            claim.pin().hex(), claim.node(), false, claim.pin(), "mqtts://%s?pin=" + pin, places));
  }

  private boolean hasConfiguredLink(DiscoveredBroker sighting, Map<LinkName, LinkStatus> states) {
    Bytes pin = sighting.claim().map(TxtRecord::pin).orElse(Bytes.EMPTY);
    return configuredLinks.connectsTo(
        addresses(sighting), sighting.host(), pin, states, System.currentTimeMillis());
  }

  private void probe(Candidate candidate) {
    // Anybody can announce the swarm's brokers at wrong addresses, so the order is random.
    List<HostPort> places = new ArrayList<>(candidate.addresses());
    Collections.shuffle(places);
    Optional<HostPort> good =
        places.stream()
            .limit(PROBED_ADDRESSES_MAX)
            .filter(endpoint -> passesProbe(candidate, endpoint))
            .findFirst();
    LOG.debug("broker={} places={} good={}", candidate.owner(), places, good);
    watcher.execute(() -> selection.onProbeResult(candidate, good, LinkThread.monoMillis()));
  }

  private boolean passesProbe(Candidate candidate, HostPort endpoint) {
    if (candidate.thirdParty()) {
      String beacons = settings.topicRoot() + "/beacon/+";
      return BeaconProbe.receivesMatching(
          endpoint.host(), endpoint.port(), beacons, this::isBeacon);
    }
    return candidate.pin().isEmpty()
        ? BeaconProbe.acceptsConnections(endpoint.host(), endpoint.port())
        : BeaconProbe.hasKey(endpoint.host(), endpoint.port(), candidate.pin());
  }

  private boolean isBeacon(Bytes payload) {
    FrameKeys now = keys();
    FrameKeys read = new FrameKeys(now.current(), now.accepted(), List.of());
    FrameWire wire =
        new FrameWire(
            identity.hash(),
            () -> read,
            identity.signer().author(),
            new EntryWire(identity.hash()));
    return wire.decode(payload) instanceof Decoded.Accepted<Frame> frame
        && frame.value().message() instanceof Message.Beacon;
  }

  private void openLink(BrokerSelection.NewLink wanted) {
    try {
      LinkSetting setting = links.setting(wanted.link(), wanted.name());
      Link link = links.discoveredLink(setting);
      LOG.info("link={} found={}", wanted.name(), setting.address());
      // The previous link of this name may still be closing.
      var _ =
          closingLinks
              .getOrDefault(wanted.name(), CompletableFuture.completedFuture(null))
              .thenRun(() -> driver.addLink(link));
    } catch (AgentException e) {
      LOG.warn("link={} reason=\"{}\"", wanted.name(), e.getMessage());
    }
  }

  private void closeLink(LinkName name) {
    LOG.info("link={} found=no-more", name);
    links.forget(name);
    closingLinks.put(name, driver.removeLink(name));
  }

  /** Stops discovery. The links stay open, because the node owns them. */
  @Override
  public void close() {
    prober.shutdownNow();
    watcher.execute(mdns::close);
    watcher.shutdown();
  }
}
