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
  private static final long LOOK_MILLIS = 30_000;

  /**
   * Time after a link comes up during which no peer is reported as lost. This node may have been
   * the disconnected one, and hears from its peers within this time.
   */
  private static final long SETTLE_MILLIS = 60_000;

  /** Tolerance when comparing the end times of two pauses, which are reported in whole minutes. */
  private static final long PAUSE_MILLIS = 300_000;

  /** A recovery is reported when it has lasted this long, so that a flapping node costs little. */
  private static final long RECOVERED_MILLIS = 60_000;

  /**
   * Interval for repeating unchanged reports, as a multiple of the maximum age of a health report.
   */
  private static final int AGAIN = 4;

  // Set at construction.
  private final HealthBoard board;
  private final SyncEngine engine;
  private final long againMillis;
  private final long changeMillis;

  /** What was reported last, for each link that is up; used only while this node sends a feed. */
  private final SortedMap<LinkName, Told> links = new TreeMap<>();

  /** The peers whose last beacon said that they also send a feed. */
  private final SortedSet<Author> rivals = new TreeSet<>();

  private long lookMono;

  private record Told(int max, long upMono, SortedMap<Author, Last> nodes) {}

  private record Last(News news, long atMono) {}

  /** A node to report on; {@code reportedMono}: when it was reported last. */
  private record Due(Peer peer, News news, long reportedMono) {}

  /** The fields of a report whose changes are sent before the periodic repetition. */
  private record News(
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
    boolean urges(News before) {
      return goodbye != before.goodbye
          || suspect != before.suspect
          || turn != before.turn
          || Math.abs(pauseEndMillis - before.pauseEndMillis) > PAUSE_MILLIS
          || isCritical() != before.isCritical()
          || !before.critical.containsAll(critical);
    }

    private boolean isCritical() {
      return state.filter(HealthState.CRITICAL::equals).isPresent();
    }

    static News of(Peer peer, boolean suspect) {
      return new News(
          peer.name(),
          peer.report().map(HealthReport::state),
          peer.report().map(HealthReport::brief).map(HealthReport::critical).orElse(List.of()),
          peer.report().map(Turn::of).orElse(Turn.NONE),
          peer.report().map(HealthReport::pauseEndMillis).orElse(OptionalLong.empty()).orElse(0),
          peer.goodbye(),
          suspect);
    }
  }

  public FeedSummary(NodeSettings settings, HealthBoard board, SyncEngine engine) {
    this.board = board;
    this.engine = engine;
    this.againMillis = AGAIN * settings.healthMaxAgeMillis();
    this.changeMillis = settings.healthMaxAgeMillis();
  }

  public void linkUp(LinkName link, LinkLimits limits, long nowMono) {
    links.put(link, new Told(limits.farNodes(), nowMono, new TreeMap<>()));
  }

  public void linkDown(LinkName link) {
    links.remove(link);
  }

  /** Marks all peers for reporting again, for example because a feed reader has just connected. */
  public void introduced(LinkName link) {
    Told told = links.get(link);
    if (told != null) {
      told.nodes().clear();
    }
  }

  /** Returns when {@link #pump} has something to do. */
  public long dueMono() {
    return links.keySet().stream().anyMatch(engine.reach()::feeds) ? lookMono : Long.MAX_VALUE;
  }

  /**
   * Tracks competing feed senders; call for each new live beacon. When a competing feed ends, all
   * peers are reported again, because its sender may have been stalled or disconnected and have
   * reported running nodes as lost.
   */
  public void heard(LinkName link, Author sender, Message.Beacon.Feeding feeding) {
    if (feeding == Message.Beacon.Feeding.SENDS && engine.reach().feeds(link)) {
      rivals.add(sender);
    } else if (rivals.remove(sender)) {
      introduced(link);
    }
  }

  /** Finds nodes that fell silent. */
  public void pump(Now now) {
    if (now.monoMillis() >= dueMono()) {
      lookMono = now.monoMillis() + LOOK_MILLIS;
      board.peers().forEach(peer -> changed(peer.author(), now));
    }
  }

  /** Schedules a feed beacon if a peer's status has changed enough. */
  void changed(Author author, Now now) {
    for (Map.Entry<LinkName, Told> link : links.entrySet()) {
      if (engine.reach().feeds(link.getKey())) {
        board.peer(author).ifPresent(peer -> changed(link.getKey(), link.getValue(), peer, now));
      }
    }
  }

  private void changed(LinkName link, Told told, Peer peer, Now now) {
    Last last = told.nodes().get(peer.author());
    if (last != null && news(peer, now).urges(last.news())) {
      engine.announce().feedSoon(link, now.monoMillis());
    } else if (last != null && hasNewState(peer, last, now)) {
      engine.announce().feedState(link, now.monoMillis());
    }
  }

  private static boolean isUnwell(Peer peer) {
    return peer.report().filter(report -> report.state() != HealthState.OK).isPresent();
  }

  private boolean hasNewState(Peer peer, Last last, Now now) {
    return !peer.report().map(HealthReport::state).equals(last.news().state())
        && (isUnwell(peer)
            || board
                .view(peer.author(), now.wallMillis())
                .filter(view -> now.wallMillis() - view.sinceWallMillis() >= RECOVERED_MILLIS)
                .isPresent());
  }

  private News news(Peer peer, Now now) {
    return News.of(peer, isLost(peer, now));
  }

  /** Whether a node seems to be gone; the readers of the feed cannot see that themselves. */
  private boolean isLost(Peer peer, Now now) {
    return !peer.hasLeft()
        && board
            .view(peer.author(), now.wallMillis())
            .filter(view -> !view.state().isThere())
            .isPresent();
  }

  /** Returns the reports for a beacon that is sent in the feed of this link now. */
  public List<Message.Beacon.Far> reports(LinkName link, Now now) {
    Told told = links.get(link);
    if (told == null || told.max() == 0) {
      return List.of();
    }
    boolean settles = now.monoMillis() - told.upMono() < SETTLE_MILLIS;
    List<Due> due = new ArrayList<>();
    for (Peer peer : board.peers()) {
      News news = news(peer, now);
      Last last = told.nodes().get(peer.author());
      boolean wanted = last == null || isDue(news, last, now) || hasNewState(peer, last, now);
      if (wanted && !(settles && news.suspect())) {
        due.add(new Due(peer, news, last == null ? Long.MIN_VALUE : last.atMono()));
      }
    }
    due.sort(Comparator.comparing(Due::reportedMono));
    if (due.size() > told.max()) {
      engine.announce().feedSoon(link, now.monoMillis());
    }
    List<Message.Beacon.Far> reports = new ArrayList<>();
    for (Due each : due.subList(0, Math.min(told.max(), due.size()))) {
      told.nodes().put(each.peer().author(), new Last(each.news(), now.monoMillis()));
      reports.add(RelayedNodeMonitor.far(each.peer(), each.news().suspect(), now));
    }
    return reports;
  }

  private boolean isDue(News news, Last last, Now now) {
    long age = now.monoMillis() - last.atMono();
    return age >= againMillis
        || (age >= changeMillis && !last.news().equals(news))
        || news.urges(last.news());
  }
}
