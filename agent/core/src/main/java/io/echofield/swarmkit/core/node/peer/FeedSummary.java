package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.heal.Turn;
import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.engine.SyncEngine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reports on all peers in the feeds that this node sends: important changes immediately, everything
 * else periodically. Not thread-safe.
 */
public final class FeedSummary {
  /** Interval between scans for peers that have gone silent. */
  private static final long SCAN_INTERVAL_MILLIS = 30_000;

  /**
   * Time after a link comes up during which no peer is reported as lost. This node may have been
   * the disconnected one, and hears from its peers within this time.
   */
  private static final long SETTLE_MILLIS = 60_000;

  /** Tolerance when comparing the end times of two pauses, which are reported in whole minutes. */
  private static final long PAUSE_TOLERANCE_MILLIS = 300_000;

  /** Delay before a recovery is reported, which limits the traffic caused by a flapping node. */
  private static final long RECOVERY_DELAY_MILLIS = 60_000;

  /**
   * Interval for repeating unchanged reports, as a multiple of the maximum age of a health report.
   */
  private static final int REPEAT_FACTOR = 4;

  // Set at construction.
  private final HealthBoard board;
  private final SyncEngine engine;
  private final long repeatMillis;
  private final long minorChangeMillis;

  /** The last reported state on each active link; used only while this node sends a feed. */
  private final SortedMap<LinkName, FeedState> feedStateByLink = new TreeMap<>();

  /** The peers whose last beacon said that they also send a feed. */
  private final SortedSet<Author> otherFeedSenders = new TreeSet<>();

  private long nextScanMono;

  private record FeedState(
      int reportsMax, long upMono, SortedMap<Author, LastReport> lastReportByPeer) {}

  private record LastReport(PeerStatus status, long atMono) {}

  /** A node to report on; {@code reportedMono}: when it was reported last. */
  private record DueReport(Peer peer, PeerStatus status, long reportedMono) {}

  /** The fields of a report whose changes are sent before the periodic repetition. */
  private record PeerStatus(
      String name,
      Optional<HealthState> state,
      List<String> critical,
      Turn turn,
      long pauseEndMillis,
      boolean goodbye,
      boolean suspect) {
    /**
     * Whether the change must be sent to feed readers immediately rather than with the next regular
     * beacon.
     */
    boolean isUrgentChange(PeerStatus before) {
      return goodbye != before.goodbye
          || suspect != before.suspect
          || turn != before.turn
          || Math.abs(pauseEndMillis - before.pauseEndMillis) > PAUSE_TOLERANCE_MILLIS
          || isCritical() != before.isCritical()
          || !before.critical.containsAll(critical);
    }

    private boolean isCritical() {
      return state.filter(HealthState.CRITICAL::equals).isPresent();
    }

    static PeerStatus of(Peer peer, boolean suspect) {
      return new PeerStatus(
          peer.name(),
          peer.report().map(HealthReport::state),
          peer.report()
              .map(HealthReport::shortest)
              .map(HealthReport::criticalNames)
              .orElse(List.of()),
          peer.report().map(Turn::of).orElse(Turn.NONE),
          peer.report().map(HealthReport::pauseEndMillis).orElse(OptionalLong.empty()).orElse(0),
          peer.sentShutdownNotice(),
          suspect);
    }
  }

  public FeedSummary(NodeSettings settings, HealthBoard board, SyncEngine engine) {
    this.board = board;
    this.engine = engine;
    this.repeatMillis = REPEAT_FACTOR * settings.healthMaxAgeMillis();
    this.minorChangeMillis = settings.healthMaxAgeMillis();
  }

  public void linkUp(LinkName link, LinkLimits limits, long nowMono) {
    feedStateByLink.put(link, new FeedState(limits.farNodes(), nowMono, new TreeMap<>()));
  }

  public void linkDown(LinkName link) {
    feedStateByLink.remove(link);
  }

  /** Marks all peers for reporting again, for example because a feed reader has just connected. */
  public void resendAll(LinkName link) {
    FeedState feedState = feedStateByLink.get(link);
    if (feedState != null) {
      feedState.lastReportByPeer().clear();
    }
  }

  /** Returns when {@link #pump} must run next. */
  public long dueMono() {
    return feedStateByLink.keySet().stream().anyMatch(engine.reachability()::publishesFeed)
        ? nextScanMono
        : Long.MAX_VALUE;
  }

  /**
   * Tracks competing feed senders; call for each new live beacon. When a competing feed ends, all
   * peers are reported again, because its sender may have been stalled or disconnected and have
   * reported running nodes as lost.
   */
  public void onBeacon(LinkName link, Author sender, Message.Beacon.FeedRole feeding) {
    if (feeding == Message.Beacon.FeedRole.SENDS && engine.reachability().publishesFeed(link)) {
      otherFeedSenders.add(sender);
    } else if (otherFeedSenders.remove(sender)) {
      resendAll(link);
    }
  }

  /** Finds nodes that fell silent. */
  public void pump(Now now) {
    if (now.monoMillis() >= dueMono()) {
      nextScanMono = now.monoMillis() + SCAN_INTERVAL_MILLIS;
      board.peers().forEach(peer -> onPeerChanged(peer.author(), now));
    }
  }

  /** Schedules a feed beacon if a peer's status has changed enough. */
  void onPeerChanged(Author author, Now now) {
    for (Map.Entry<LinkName, FeedState> link : feedStateByLink.entrySet()) {
      if (engine.reachability().publishesFeed(link.getKey())) {
        board
            .peer(author)
            .ifPresent(peer -> onPeerChanged(link.getKey(), link.getValue(), peer, now));
      }
    }
  }

  private void onPeerChanged(LinkName link, FeedState feedState, Peer peer, Now now) {
    LastReport last = feedState.lastReportByPeer().get(peer.author());
    if (last != null && statusOf(peer, now).isUrgentChange(last.status())) {
      engine.announcements().scheduleFeedBeacon(link, now.monoMillis());
    } else if (last != null && hasNewState(peer, last, now)) {
      engine.announcements().scheduleFeedStateUpdate(link, now.monoMillis());
    }
  }

  private static boolean isUnhealthy(Peer peer) {
    return peer.report().filter(report -> report.state() != HealthState.OK).isPresent();
  }

  private boolean hasNewState(Peer peer, LastReport last, Now now) {
    return !peer.report().map(HealthReport::state).equals(last.status().state())
        && (isUnhealthy(peer)
            || board
                .view(peer.author(), now.wallMillis())
                .filter(view -> now.wallMillis() - view.sinceWallMillis() >= RECOVERY_DELAY_MILLIS)
                .isPresent());
  }

  private PeerStatus statusOf(Peer peer, Now now) {
    return PeerStatus.of(peer, isLost(peer, now));
  }

  /** Whether a node seems to be gone; the readers of the feed cannot see that themselves. */
  private boolean isLost(Peer peer, Now now) {
    return !peer.isShutDown()
        && board
            .view(peer.author(), now.wallMillis())
            .filter(view -> !view.state().isReachable())
            .isPresent();
  }

  /** Returns the reports for a beacon that is sent in the feed of this link now. */
  public List<Message.Beacon.RelayedReport> reports(LinkName link, Now now) {
    FeedState feedState = feedStateByLink.get(link);
    if (feedState == null || feedState.reportsMax() == 0) {
      return List.of();
    }
    boolean justConnected = now.monoMillis() - feedState.upMono() < SETTLE_MILLIS;
    List<DueReport> due = new ArrayList<>();
    for (Peer peer : board.peers()) {
      PeerStatus status = statusOf(peer, now);
      LastReport last = feedState.lastReportByPeer().get(peer.author());
      boolean wanted = last == null || isDue(status, last, now) || hasNewState(peer, last, now);
      if (wanted && !(justConnected && status.suspect())) {
        due.add(new DueReport(peer, status, last == null ? Long.MIN_VALUE : last.atMono()));
      }
    }
    due.sort(Comparator.comparingLong(DueReport::reportedMono));
    if (due.size() > feedState.reportsMax()) {
      engine.announcements().scheduleFeedBeacon(link, now.monoMillis());
    }
    List<Message.Beacon.RelayedReport> reports = new ArrayList<>();
    for (DueReport each : due.subList(0, Math.min(feedState.reportsMax(), due.size()))) {
      feedState
          .lastReportByPeer()
          .put(each.peer().author(), new LastReport(each.status(), now.monoMillis()));
      reports.add(RelayedNodeMonitor.toRelayedReport(each.peer(), each.status().suspect(), now));
    }
    return List.copyOf(reports);
  }

  private boolean isDue(PeerStatus status, LastReport last, Now now) {
    long age = now.monoMillis() - last.atMono();
    return age >= repeatMillis
        || (age >= minorChangeMillis && !last.status().equals(status))
        || status.isUrgentChange(last.status());
  }
}
