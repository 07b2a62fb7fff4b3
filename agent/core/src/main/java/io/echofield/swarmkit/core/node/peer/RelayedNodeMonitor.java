package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.Distance;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.engine.SyncEngine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Relays to each link the reports of nodes that are reachable only on other links, omitting
 * those that another member has already relayed there. A node with a single link relays only the
 * members set by {@link #setAlwaysRelayed} (N-12). Not thread-safe.
 */
public final class RelayedNodeMonitor {
  /**
   * How often an unchanged report is repeated within the maximum report age. Each hop can add one
   * such interval to a report's age.
   */
  private static final int REPEATS_PER_MAX_AGE = 5;

  // Set at construction.
  private final NodeSettings settings;
  private final HealthBoard board;
  private final SyncEngine engine;
  private final FeedSummary feeds;
  private final Predicate<Author> mayBeBehindRadio;

  // The links that have been up since the process started.
  private final SortedSet<LinkName> links = new TreeSet<>();

  // The members whose reports are always relayed; empty until they are first set.
  private Optional<SortedSet<Author>> alwaysRelayed = Optional.empty();

  // The stations whose signed reports a carrier has brought to this node.
  private final SortedSet<Author> visited = new TreeSet<>();

  // State of each link that is up.
  private final SortedMap<LinkName, Audience> audienceByLink = new TreeMap<>();

  /**
   * The members on a link.
   *
   * @param reportsMax the maximum number of relayed reports per beacon
   * @param members the session of each member that has sent a beacon on the link
   * @param reports the last report about each node on the link
   * @param metBefore the carried members that have sent no live beacon since the link came up
   */
  private record Audience(
      int reportsMax,
      SortedMap<Author, Long> members,
      SortedMap<Author, LastReport> reports,
      SortedSet<Author> metBefore) {}

  /**
   * The latest report about a node on a link, whether sent by that node, this node or another
   * member.
   */
  private record LastReport(
      ReportVersion version, PeerStatus status, Reporter reporter, long atMono) {}

  /**
   * Orders reports by recency. The stamp alone is insufficient, because a node that missed a beacon
   * holds an older report under the same stamp.
   */
  private record ReportVersion(Message.Stamp stamp, long reportMillis)
      implements Comparable<ReportVersion> {
    static ReportVersion of(Peer peer) {
      return of(new Message.Stamp(peer.session(), peer.counter()), peer.report());
    }

    static ReportVersion of(Message.Stamp stamp, Optional<HealthReport> report) {
      return new ReportVersion(stamp, report.map(last -> last.time().wallMillis()).orElse(0L));
    }

    @Override
    public int compareTo(ReportVersion other) {
      int byStamp = stamp.compareTo(other.stamp);
      return byStamp != 0 ? byStamp : Long.compare(reportMillis, other.reportMillis);
    }
  }

  private enum Reporter {
    ITSELF,
    THIS_NODE,
    OTHERS
  }

  /** The part of a report whose changes are sent immediately. */
  private record PeerStatus(
      String name,
      Optional<HealthState> state,
      List<String> critical,
      boolean goodbye,
      boolean suspect) {
    static PeerStatus of(Peer peer, boolean suspect) {
      return of(peer.name(), peer.report(), peer.sentShutdownNotice(), suspect);
    }

    static PeerStatus of(
        String name, Optional<HealthReport> report, boolean goodbye, boolean suspect) {
      return new PeerStatus(
          name,
          report.map(HealthReport::state),
          report.map(HealthReport::shortest).map(HealthReport::criticalNames).orElse(List.of()),
          goodbye,
          suspect);
    }
  }

  /**
   * Creates a monitor. {@code mayBeBehindRadio} tests whether a silent node behind a radio may
   * still be running.
   */
  public RelayedNodeMonitor(
      NodeSettings settings,
      HealthBoard board,
      SyncEngine engine,
      FeedSummary feeds,
      Predicate<Author> mayBeBehindRadio) {
    this.settings = settings;
    this.board = board;
    this.engine = engine;
    this.feeds = feeds;
    this.mayBeBehindRadio = mayBeBehindRadio;
  }

  public void linkUp(LinkName link, LinkLimits limits) {
    links.add(link);
    if (limits.farNodes() > 0) {
      audienceByLink.put(
          link,
          new Audience(
              limits.farNodes(),
              new TreeMap<>(),
              new TreeMap<>(),
              new TreeSet<>(alwaysRelayed.orElseGet(TreeSet::new))));
    }
  }

  public void linkDown(LinkName link) {
    audienceByLink.remove(link);
  }

  /**
   * Forgets a removed link, so that a temporary link to nearby nodes does not make this node a
   * permanent gateway.
   */
  public void linkRemoved(LinkName link) {
    if (alwaysRelayed.isPresent()) {
      linkDown(link);
      links.remove(link);
    }
  }

  /** Sets the members whose last reports are passed on, however old they are. */
  public void setAlwaysRelayed(List<Author> members, Now now) {
    List<Author> added = members.stream().filter(member -> !alwaysRelays(member)).toList();
    alwaysRelayed = Optional.of(new TreeSet<>(members));
    added.forEach(member -> onChanged(member, now));
  }

  public boolean alwaysRelays(Author member) {
    return alwaysRelayed.filter(members -> members.contains(member)).isPresent()
        || (visited.contains(member)
            && board.peer(member).filter(Peer::hasCarriedReport).isPresent());
  }

  /** Passes on a report that only this node knows, because it came in a parcel (N-13). */
  public void onCarriedReport(Author station, Now now) {
    visited.add(station);
    audienceByLink.values().forEach(audience -> audience.reports().remove(station));
    onChanged(station, now);
  }

  /**
   * Handles a member's beacon; call after updating the health board. If the member is new on the
   * link, all reports are sent again.
   */
  public void onBeacon(LinkName link, Author sender, Message.Beacon beacon, boolean live, Now now) {
    if (live) {
      audienceByLink.values().forEach(each -> each.metBefore().remove(sender));
    }
    Audience audience = audienceByLink.get(link);
    if (audience != null) {
      Long session = audience.members().put(sender, beacon.stamp().session());
      if (session == null || session != beacon.stamp().session()) {
        boolean hasRelayed =
            audience.reports().values().removeIf(last -> last.reporter() == Reporter.THIS_NODE);

        if (hasRelayed && session != null) {
          // The member has restarted, and has no routes until it gets these reports.
          engine.announcements().scheduleBeacon(link, now.monoMillis());
        }
      }
      board
          .peer(sender)
          .ifPresent(peer ->
              recordReport(
                  audience,
                  sender,
                  new LastReport(
                      ReportVersion.of(beacon.stamp(), peer.report()),
                      PeerStatus.of(peer, false),
                      Reporter.ITSELF,
                      now.monoMillis())));
    }
    onChanged(sender, now);
  }

  /** Records that another member has relayed a report on a link. */
  public void onRelayedReport(LinkName link, Message.Beacon.RelayedReport relayed, Now now) {
    Audience audience = audienceByLink.get(link);
    if (audience != null) {
      PeerStatus status =
          PeerStatus.of(relayed.name(), relayed.health(), relayed.goodbye(), relayed.suspect());
      recordReport(
          audience,
          relayed.author(),
          new LastReport(
              ReportVersion.of(relayed.stamp(), relayed.health()),
              status,
              Reporter.OTHERS,
              now.monoMillis()));
    }
    onChanged(relayed.author(), now);
  }

  private static void recordReport(Audience audience, Author subject, LastReport last) {
    LastReport before = audience.reports().get(subject);
    if (before == null || before.version().compareTo(last.version()) <= 0) {
      audience.reports().put(subject, last);
    }
  }

  /** Checks all peers for changes that must be relayed. */
  public void onChanged(Now now) {
    board.peers().forEach(peer -> onChanged(peer.author(), now));
  }

  private void onChanged(Author author, Now now) {
    feeds.onPeerChanged(author, now);
    if (links.size() < 2 && !alwaysRelays(author)) {
      return;
    }
    Optional<Peer> peer = board.peer(author);
    for (Map.Entry<LinkName, Audience> link : audienceByLink.entrySet()) {
      if (peer.filter(p -> hasChangeToRelay(link.getKey(), link.getValue(), p, now)).isPresent()) {
        engine.announcements().scheduleBeacon(link.getKey(), now.monoMillis());
      }
    }
  }

  private boolean hasChangeToRelay(LinkName link, Audience audience, Peer peer, Now now) {
    LastReport last = audience.reports().get(peer.author());
    return needsRelay(link, last, peer, now)
        && (last == null
            || last.reporter() == Reporter.ITSELF // Its peers on that link consider it lost.
            || !last.status().equals(PeerStatus.of(peer, isLost(link, peer, now))));
  }

  /** Returns the reports for a beacon that is sent on this link now. */
  public List<Message.Beacon.RelayedReport> reports(LinkName link, Now now) {
    Audience audience = audienceByLink.get(link);
    if (audience == null || (links.size() < 2 && alwaysRelayed.isEmpty() && visited.isEmpty())) {
      return List.of();
    }
    long repeatMillis = settings.healthMaxAgeMillis() / REPEATS_PER_MAX_AGE;
    List<Peer> due = new ArrayList<>();
    for (Peer peer : board.peers()) {
      LastReport last = audience.reports().get(peer.author());
      boolean repeatDue = last != null && now.monoMillis() - last.atMono() >= repeatMillis;
      if (repeatDue
          ? needsRelay(link, last, peer, now)
          : hasChangeToRelay(link, audience, peer, now)) {
        due.add(peer);
      }
    }
    due.sort(Comparator.comparingLong(peer -> lastReportMono(audience, peer)));
    List<Message.Beacon.RelayedReport> relayed = new ArrayList<>();
    for (Peer peer : due.subList(0, Math.min(audience.reportsMax(), due.size()))) {
      boolean suspect = isLost(link, peer, now);
      PeerStatus status = PeerStatus.of(peer, suspect);
      audience
          .reports()
          .put(
              peer.author(),
              new LastReport(ReportVersion.of(peer), status, Reporter.THIS_NODE, now.monoMillis()));
      Peer marked = alwaysRelays(peer.author()) ? peer.withCarriedReport() : peer;
      relayed.add(toRelayedReport(marked, suspect, now));
    }
    return List.copyOf(relayed);
  }

  /**
   * Whether a peer is unreachable on a link, and this node has a newer report about it than the
   * last report sent there.
   */
  private boolean needsRelay(LinkName link, LastReport last, Peer peer, Now now) {
    long age = now.wallMillis() - peer.lastSeenWallMillis();
    // A new peer must learn of a site even if its last status beacon was lost, so that the peer's
    // claims wait for that site (C-17).
    boolean introduces = last == null && mayBeBehindRadio.test(peer.author());
    boolean due =
        links.size() > 1 && (Math.abs(age) <= settings.healthMaxAgeMillis() || introduces);
    if (!(due || alwaysRelays(peer.author()))
        || engine.reachability().isReachable(link, peer.author(), now.monoMillis())) {
      return false;
    }
    if (last != null
        && last.reporter() == Reporter.OTHERS
        && engine.reachability().readsFeed(link)) {
      return false; // The feed's sender already hears the peer on that link.
    }
    int newer = last == null ? 1 : ReportVersion.of(peer).compareTo(last.version());
    return newer > 0
        || (newer == 0
            && last.reporter() != Reporter.ITSELF
            && !last.status().suspect()
            && isLost(link, peer, now));
  }

  /**
   * Whether to report a peer as lost. A carrier that drives away sees no connection break, and the
   * peer's report stays valid for minutes. Readers must not route through the carrier for that
   * long.
   */
  private boolean isLost(LinkName link, Peer peer, Now now) {
    return board.isLost(peer, now.wallMillis())
        || (alwaysRelays(peer.author())
            && !peer.isShutDown()
            && isLeftBehind(link, peer.author(), now));
  }

  /**
   * Whether the member from which a peer's latest report came is no longer on any link, or was last
   * heard before this node arrived on the given one.
   */
  private boolean isLeftBehind(LinkName link, Author peer, Now now) {
    return board
        .view(peer, now.wallMillis())
        .filter(view -> !view.viaFeed())
        .map(view -> view.via().orElse(peer))
        .filter(sender ->
            audienceByLink.get(link).metBefore().contains(sender)
                || !engine.reachability().isReachable(sender, now.monoMillis()))
        .isPresent();
  }

  private static long lastReportMono(Audience audience, Peer peer) {
    LastReport last = audience.reports().get(peer.author());
    return last == null ? Long.MIN_VALUE : last.atMono();
  }

  static Message.Beacon.RelayedReport toRelayedReport(Peer peer, boolean suspect, Now now) {
    return new Message.Beacon.RelayedReport(
        peer.author(),
        new Message.Stamp(peer.session(), peer.counter()),
        Math.max(0, now.wallMillis() - peer.lastSeenWallMillis()) / 1_000,
        peer.name(),
        peer.report().map(HealthReport::shortened),
        peer.version(),
        peer.sentShutdownNotice(),
        suspect,
        Distance.UNKNOWN);
  }
}
