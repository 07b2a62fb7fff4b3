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
import java.util.concurrent.ScheduledFuture;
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
  private static final long LOOK_MILLIS = 1_000;

  /** Number of polls between renewals of the announcement. Interfaces and keys change rarely. */
  private static final int LOOKS_A_REFRESH = 10;

  /** Number of polls between mDNS queries while the node has no peer. */
  private static final int LOOKS_A_QUERY = 60;

  /** Maximum number of a broker's addresses that one probe tries. */
  private static final int PLACES_MAX = 4;

  /**
   * Maximum number of unused brokers that are listed, and logged per run, since anyone can announce
   * any number.
   */
  private static final int UNUSED_MAX = 16;

  // Set at construction.
  private final Settings settings;
  private final Identity identity;
  private final NodeDriver driver;
  private final LinkModule links;
  private final Supplier<Optional<OwnBroker>> own;
  private final ConfiguredLinks configured;
  private final ScheduledExecutorService watch = Daemons.timer("nearby");
  private final ScheduledExecutorService examiner = Daemons.timer("nearby-probe");

  // Confined to the watcher thread.
  private final Mdns mdns;
  private final BrokerSelection found;
  private final Map<LinkName, CompletableFuture<Void>> leaving = new TreeMap<>();
  private final Set<UnusedBroker> logged = new HashSet<>();
  private int looks;

  // Readable from any thread.
  private volatile List<DiscoveredBroker> sightings = List.of();
  private volatile List<UnusedBroker> unusedBrokers = List.of();

  /**
   * The node's own broker as others can reach it.
   *
   * @param pin the pin of the broker's key; empty if it listens without TLS
   */
  public record OwnBroker(int port, Bytes pin) {}

  /**
   * Creates the discovery service. {@code own} returns the node's broker; empty while no other
   * machine can reach it.
   */
  public NearbyBrokers(
      Settings settings,
      Identity identity,
      NodeDriver driver,
      LinkModule links,
      Supplier<Optional<OwnBroker>> own) {
    this.settings = settings;
    this.identity = identity;
    this.driver = driver;
    this.links = links;
    this.own = own;
    this.configured = new ConfiguredLinks(settings.links());
    this.mdns = new Mdns(settings.nodeId(), this::isOurs);
    this.found = new BrokerSelection(LinkNames.all(settings));
  }

  /** Starts in the background. */
  public void start() {
    // Delay the first poll, because small machines are busy while the node starts.
    ScheduledFuture<?> unused =
        watch.scheduleWithFixedDelay(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns the announced addresses of a broker whose key begins with {@code pin}. Thread-safe. */
  public List<HostPort> placesOf(Bytes pin) {
    return placesOf(pin, sightings);
  }

  /**
   * Returns the addresses of a broker whose key begins with {@code pin}, among these announcements.
   */
  public static List<HostPort> placesOf(Bytes pin, List<DiscoveredBroker> sightings) {
    return sightings.stream()
        .filter(one -> one.claim().filter(claim -> claim.pin().startsWith(pin)).isPresent())
        .flatMap(one -> places(one).stream())
        .toList();
  }

  /** Returns the announced brokers that the node cannot use automatically. Thread-safe. */
  public DiscoveryFields fields() {
    return new DiscoveryFields(unusedBrokers);
  }

  private void look() {
    try {
      if (looks++ % LOOKS_A_REFRESH == 0 || own.get().isPresent() != mdns.isAnnouncing()) {
        mdns.look(own.get().map(this::announcement));
      }
      if (looks % LOOKS_A_QUERY == 0 && isAlone()) {
        mdns.askAgain();
      }
      sightings = mdns.sightings();
      follow();
    } catch (RuntimeException e) {
      LOG.warn("mdns reason=\"{}\"", e.toString(), e);
    }
  }

  private boolean isAlone() {
    return driver
        .query(
            node ->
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

  private void follow() {
    Map<LinkName, LinkStatus> states = new TreeMap<>();
    driver.links().forEach(link -> states.put(link.name(), link.status()));
    Map<String, Candidate> seen = new TreeMap<>();
    Set<String> covered = new HashSet<>();
    for (DiscoveredBroker sighting : sightings) {
      Optional<Candidate> candidate = candidate(sighting);
      if (candidate.isPresent()) {
        seen.merge(candidate.get().id(), candidate.get(), NearbyBrokers::both);
        if (isCovered(sighting, states)) {
          covered.add(candidate.get().id());
        }
      }
    }
    leaving.values().removeIf(CompletableFuture::isDone);
    Set<LinkName> up = new HashSet<>();
    states.forEach(
        (name, status) -> {
          if (status.found() && status.state() == LinkStatus.State.UP) {
            up.add(name);
          }
        });
    BrokerSelection.Step step = found.look(seen.values(), covered, up, LinkThread.monoMillis());
    step.end().forEach(this::end);
    step.begin().forEach(this::begin);
    step.examine().ifPresent(candidate -> examiner.execute(() -> examine(candidate)));
    noteUnused(states);
  }

  private void noteUnused(Map<LinkName, LinkStatus> states) {
    unusedBrokers =
        sightings.stream()
            .filter(sighting -> !isCovered(sighting, states))
            .flatMap(sighting -> asUnused(sighting).stream())
            .distinct()
            .sorted(Comparator.comparing(UnusedBroker::cause))
            .limit(UNUSED_MAX)
            .toList();
    for (UnusedBroker broker : unusedBrokers) {
      if (broker.cause().equals(DiscoveryFields.OTHER_PORT)
          && logged.size() < UNUSED_MAX
          && logged.add(broker)) {
        LOG.info("mdns=not-used broker={} next=\"echofield doctor\"", broker.link());
      }
    }
  }

  private Optional<UnusedBroker> asUnused(DiscoveredBroker sighting) {
    HostPort place = places(sighting).get(0);
    BiFunction<String, String, UnusedBroker> row =
        (cause, link) -> new UnusedBroker(sighting.host(), place.text(), cause, link);
    Optional<Candidate> candidate = candidate(sighting);
    if (candidate.isPresent()) {
      return candidate
          .filter(found::isUnproven)
          .map(
              one ->
                  row.apply(
                      one.stranger() ? DiscoveryFields.NO_BEACON : DiscoveryFields.NO_ANSWER,
                      one.link(place)));
    }
    if (sighting.claim().isEmpty()) {
      String scheme = sighting.tls() ? "mqtts://" : "mqtt://";
      return Optional.of(row.apply(DiscoveryFields.OTHER_PORT, scheme + place.text()));
    }
    return sighting
        .claim()
        .filter(claim -> !isOurs(claim, sighting.port()))
        .map(claim -> row.apply(DiscoveryFields.OTHER_SWARM, ""));
  }

  /** Merges two announcements of one broker on different networks. */
  private static Candidate both(Candidate one, Candidate other) {
    List<HostPort> places = new ArrayList<>(one.places());
    other.places().stream().filter(place -> !places.contains(place)).forEach(places::add);
    return new Candidate(one.id(), one.owner(), one.stranger(), one.pin(), one.form(), places);
  }

  private static List<HostPort> places(DiscoveredBroker sighting) {
    return sighting.addresses().stream()
        .map(address -> new HostPort(address, sighting.port()))
        .toList();
  }

  /** Returns whether a node of this swarm vouches for the broker. */
  private boolean isOurs(TxtRecord claim, int port) {
    FrameKeys now = keys();
    boolean known = !claim.pin().isEmpty() && configured.know(claim.pin());
    return known
        || ((identity.swarm().open() || !claim.pin().isEmpty())
            && (claim.isBy(now.current(), port)
                || now.accepted().stream().anyMatch(key -> claim.isBy(key, port))));
  }

  /**
   * Returns the announced broker if a link is possible: not this node's own, nor one of another
   * swarm.
   */
  private Optional<Candidate> candidate(DiscoveredBroker sighting) {
    List<HostPort> places = places(sighting);
    if (sighting.claim().isEmpty()) {
      // Anybody can announce any port of another machine, so only the default port is tried.
      return sighting.port() == MqttLinkSetting.PORT_DEFAULT && !sighting.tls()
          ? Optional.of(
              new Candidate(
                  places.get(0).text(),
                  NodeId.nearest(sighting.host()),
                  true,
                  Bytes.EMPTY,
                  "mqtt://%s",
                  places))
          : Optional.empty();
    }
    TxtRecord claim = sighting.claim().get();
    boolean isSelf = own.get().filter(self -> self.pin().equals(claim.pin())).isPresent();
    if (!isOurs(claim, sighting.port()) || (isSelf && !claim.pin().isEmpty())) {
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

  private boolean isCovered(DiscoveredBroker sighting, Map<LinkName, LinkStatus> states) {
    Bytes pin = sighting.claim().map(TxtRecord::pin).orElse(Bytes.EMPTY);
    return configured.leadTo(
        places(sighting), sighting.host(), pin, states, System.currentTimeMillis());
  }

  private void examine(Candidate candidate) {
    // Anybody can announce the swarm's brokers at wrong addresses, so the order is random.
    List<HostPort> places = new ArrayList<>(candidate.places());
    Collections.shuffle(places);
    Optional<HostPort> good =
        places.stream().limit(PLACES_MAX).filter(place -> isGood(candidate, place)).findFirst();
    LOG.debug("broker={} places={} good={}", candidate.owner(), places, good);
    watch.execute(() -> found.examined(candidate, good, LinkThread.monoMillis()));
  }

  private boolean isGood(Candidate candidate, HostPort place) {
    if (candidate.stranger()) {
      String beacons = settings.topicRoot() + "/beacon/+";
      return BeaconProbe.hears(place.host(), place.port(), beacons, this::isBeacon);
    }
    return candidate.pin().isEmpty()
        ? BeaconProbe.answers(place.host(), place.port())
        : BeaconProbe.hasKey(place.host(), place.port(), candidate.pin());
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

  private void begin(BrokerSelection.Wanted wanted) {
    try {
      LinkSetting setting = links.setting(wanted.link(), wanted.name());
      Link link = links.found(setting);
      LOG.info("link={} found={}", wanted.name(), setting.address());
      // The previous link of this name may still be closing.
      CompletableFuture<Void> unused =
          leaving
              .getOrDefault(wanted.name(), CompletableFuture.completedFuture(null))
              .thenRun(() -> driver.addLink(link));
    } catch (AgentException e) {
      LOG.warn("link={} reason=\"{}\"", wanted.name(), e.getMessage());
    }
  }

  private void end(LinkName name) {
    LOG.info("link={} found=no-more", name);
    links.forget(name);
    leaving.put(name, driver.removeLink(name));
  }

  /** Stops discovery. The links stay open, because the node owns them. */
  @Override
  public void close() {
    examiner.shutdownNow();
    watch.execute(mdns::close);
    watch.shutdown();
  }
}
