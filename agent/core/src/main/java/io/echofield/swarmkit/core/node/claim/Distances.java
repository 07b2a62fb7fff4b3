package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.sync.Distance;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.SlowLine;
import io.echofield.swarmkit.core.sync.engine.ClaimLink;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the route to each peer, learned from its live beacons, and from the reports of gateways
 * (C-16). A peer that has gone keeps its last distance. Not thread-safe.
 */
public final class Distances {
  /**
   * A route to a peer.
   *
   * @param link the link of the first hop
   * @param next the peer itself, or the gateway that reported it
   * @param lost whether that gateway has lost the peer, so that the distance is a past one
   */
  record Route(LinkName link, Author next, Distance distance, long updatedMono, boolean lost) {}

  private final NodeContext node;
  private final SortedMap<Author, Route> routeByPeer = new TreeMap<>();

  /**
   * The peers that last reported having only slow links. On a radio link, only status beacons
   * report this.
   */
  private final SortedSet<Author> remotePeers = new TreeSet<>();

  private long lastSlowEntryMono = Long.MIN_VALUE / 2;

  Distances(NodeContext node) {
    this.node = node;
  }

  void resume(Distances earlier) {
    routeByPeer.putAll(earlier.routeByPeer);
    remotePeers.addAll(earlier.remotePeers);
  }

  /** Updates the route to a peer from its newest live beacon. */
  void onBeacon(ClaimLink link, Author sender, Message.Beacon beacon) {
    boolean carriesTraits = !link.limits().radio() || beacon.health().isPresent();
    if (beacon.linkUsage().has(Message.Beacon.Trait.HAS_FAST_LINK)) {
      remotePeers.remove(sender);
    } else if (carriesTraits && isSlow(link, beacon)) {
      remotePeers.add(sender);
    }
    offer(
        sender,
        new Route(
            link.name(), sender, hopDistance(link, sender, beacon), node.now.monoMillis(), false));
  }

  /**
   * Learns the route to a peer on a slow line from its retained beacon, because its first live
   * beacon may take minutes.
   */
  public void onRetainedBeacon(ClaimLink link, Author sender, Message.Beacon beacon) {
    if (beacon.linkUsage().has(Message.Beacon.Trait.SLOW_LINE) && route(sender).isEmpty()) {
      onBeacon(link, sender, beacon);
    }
  }

  /** Updates the route to a node from a gateway's report. */
  public void onRelayedReport(
      ClaimLink link, Author gateway, Message.Beacon beacon, Message.Beacon.RelayedReport report) {
    Distance total = hopDistance(link, gateway, beacon).plus(report.distance());
    offer(
        report.author(),
        new Route(link.name(), gateway, total, node.now.monoMillis(), report.suspect()));
  }

  /**
   * Whether a report in a link's feed may be an echo of a report that this node relayed. That is
   * possible if this node reaches the peer over another link and the feed's sender has no direct
   * contact with it.
   */
  public boolean mayBeEcho(LinkName feed, Message.Beacon.RelayedReport report) {
    long delay = report.distance().delayMillis();
    boolean direct =
        report.distance().reach() == Distance.Reach.LOCAL
            || delay <= ClaimLink.METERED_DELAY_MILLIS
            || delay == SlowLine.DELAY_MILLIS;
    return !direct
        && route(report.author())
            .filter(route -> !route.link().equals(feed) && isUsable(report.author(), route))
            .isPresent();
  }

  private static boolean isSlow(ClaimLink link, Message.Beacon beacon) {
    return link.isSlow() || beacon.linkUsage().feedRole().readsFeed();
  }

  private Distance hopDistance(ClaimLink link, Author sender, Message.Beacon beacon) {
    if (!isSlow(link, beacon)) {
      return new Distance(Distance.Reach.LOCAL, link.delayMillis());
    }
    boolean reads = beacon.linkUsage().feedRole().readsFeed();
    boolean site = !remotePeers.contains(sender) || (link.limits().metered() && !reads);
    long delay = Math.max(link.delayMillis(), reads ? ClaimLink.METERED_DELAY_MILLIS : 0);
    if (beacon.linkUsage().has(Message.Beacon.Trait.SLOW_LINE)) {
      delay = Math.max(delay, SlowLine.DELAY_MILLIS);
    }
    return new Distance(site ? Distance.Reach.OTHER_SITE : Distance.Reach.REMOTE, delay);
  }

  /**
   * Stores a route if it is better than the current one, updates it, or replaces one that no longer
   * works.
   */
  private void offer(Author peer, Route route) {
    Route before = routeByPeer.get(peer);
    if (before == null
        ? node.board.peer(peer).isPresent()
        : isBetter(route, before)
            || (route.link().equals(before.link()) && route.next().equals(before.next()))
            || !isUsable(peer, before)) {
      routeByPeer.put(peer, route);
    }
  }

  /** A van still reports the short distance to a peer that it has left behind. */
  private static boolean isBetter(Route route, Route other) {
    return route.lost() == other.lost()
        ? route.distance().compareTo(other.distance()) < 0
        : other.lost();
  }

  private boolean isUsable(Author peer, Route route) {
    long mono = node.now.monoMillis();
    return node.engine.reachability().isReachable(route.link(), route.next(), mono)
        && (route.next().equals(peer)
            || mono - route.updatedMono() <= node.settings.healthMaxAgeMillis());
  }

  /** Returns the route to a peer; empty if it is not known. */
  Optional<Route> route(Author peer) {
    return Optional.ofNullable(routeByPeer.get(peer));
  }

  public Distance distanceTo(Author peer) {
    return route(peer).map(Route::distance).orElse(Distance.UNKNOWN);
  }

  /**
   * Whether messages to a peer may take a minute, for example because the route includes a slow
   * link.
   */
  public boolean isSlowToReach(Author peer) {
    return distanceTo(peer).delayMillis() >= SlowLine.DELAY_MILLIS;
  }

  /** Records that an author's new entry arrived on a link. */
  public void onEntryArrived(Author author) {
    if (isSlowToReach(author)) {
      lastSlowEntryMono = node.now.monoMillis();
    }
  }

  /** Returns when the last entry arrived from an author behind a slow route. */
  long lastSlowEntryMono() {
    return lastSlowEntryMono;
  }

  /** Whether the last known route to a node uses only fast links. */
  public boolean isLocal(Author author) {
    return author.equals(node.self) || distanceTo(author).reach() == Distance.Reach.LOCAL;
  }

  /** Returns the fast link on which a peer's own messages arrive. */
  Optional<ClaimLink> fastLinkTo(Author peer) {
    return route(peer)
        .filter(route -> route.next().equals(peer) && isLocal(peer))
        .flatMap(route -> node.engine.claimLink(route.link()))
        .filter(ClaimLink::isUp);
  }

  /** Returns the first link of the route to a peer, if that link is on a slow line. */
  Optional<ClaimLink> slowLineTo(Author peer) {
    return route(peer)
        .flatMap(route -> node.engine.claimLink(route.link()))
        .filter(ClaimLink::onSlowLine);
  }

  /** Returns the next hop towards a peer, if that hop is on a slow line and directly reachable. */
  Optional<Author> slowNeighbourTo(Author peer) {
    return route(peer).filter(this::beginsWithSlowNeighbour).map(Route::next);
  }

  private boolean beginsWithSlowNeighbour(Route route) {
    return !node.engine.reachability().readsFeed(route.link())
        && node.engine
            .claimLink(route.link())
            .filter(link -> link.peers().has(route.next(), Message.Beacon.Trait.SLOW_LINE))
            .isPresent();
  }

  /**
   * Whether a peer behind a radio may still be running, even if it is not listed as present. Radio
   * status beacons can get lost.
   */
  public boolean mayBeBehindRadio(Author peer) {
    return distanceTo(peer).crossesRadio()
        && node.board.peer(peer).filter(this::mayStillRun).isPresent();
  }

  /**
   * Whether a peer that was heard before this process started may still be running. Routes are not
   * stored, so it may be behind any radio.
   */
  boolean hasRecentPeerWithoutRoute() {
    return node.board.peers().stream()
        .anyMatch(peer -> route(peer.author()).isEmpty() && mayStillRun(peer));
  }

  private boolean mayStillRun(Peer peer) {
    return !peer.isShutDown()
        && Math.abs(node.now.wallMillis() - peer.lastSeenWallMillis())
            < LeaseTable.RADIO_LEASE_MILLIS;
  }

  /** Returns the nodes of other sites that {@link #mayBeBehindRadio}. */
  List<Author> sitesBehindRadio() {
    return routeByPeer.keySet().stream()
        .filter(
            peer -> distanceTo(peer).reach() == Distance.Reach.OTHER_SITE && mayBeBehindRadio(peer))
        .toList();
  }

  /** Whether at least one link is up and all such links are slow. */
  boolean isRemote() {
    List<ClaimLink> up = node.engine.claimLinks().stream().filter(ClaimLink::isUp).toList();
    return !up.isEmpty() && up.stream().allMatch(link -> link.isSlow());
  }
}
