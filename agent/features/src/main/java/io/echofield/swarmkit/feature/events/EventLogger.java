package io.echofield.swarmkit.feature.events;

import io.echofield.swarmkit.api.node.AgentApi;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.problem.FleetHistory;
import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.FeatureContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects events, and keeps them for a week. Thread-safe. */
final class EventLogger {
  private static final Logger LOG = LoggerFactory.getLogger(EventLogger.class);

  private static final long KEPT_MILLIS = TimeUnit.DAYS.toMillis(7);
  private static final int KEPT_MAX = 2_000;

  /**
   * Number of recorded states per skipped poll. A snapshot visits every machine, so large fleets
   * are polled less often.
   */
  private static final int STATES_FOR_A_SKIP = 100;

  private static final int SKIPS_MAX = 4;

  /** Maximum interval between scans while the node is idle. */
  static final long STILL_MILLIS = 15_000;

  /** The repair counts that this feature adds to {@code overview}. */
  record Repairs(Counts repairs) {
    record Counts(long begun, long helped, long failed, long rehearsed) {}
  }

  // Set at construction.
  private final AgentApi api;
  private final NodeDriver driver;
  private final CausesFile causes;
  private final EventFiles files;
  private final RepairEventFinder repairs = new RepairEventFinder();
  private final String node;
  private final OverviewDiff difference = new OverviewDiff();

  /** The events, oldest first; guarded by this object's monitor. */
  private final Deque<FleetEvent> kept = new ArrayDeque<>();

  private volatile Optional<Now> newestEvent = Optional.empty();

  /**
   * The node's latest event and the link states at the last scan; empty if that scan left work to
   * do.
   */
  private List<Object> stillAfter = List.of();

  private long lookedMillis;
  private long last;
  private int states;
  private int skipped;
  private boolean initialised;
  private boolean failing;
  private boolean undescribed;

  EventLogger(FeatureContext context, Path folder, CausesFile causes) {
    this.api = context.api();
    this.causes = causes;
    this.node = context.name().text();
    this.files = new EventFiles(folder);
    this.driver = context.driver();
    driver.addHook(AfterCommitHook.following((core, now) -> newestEvent = Optional.of(core.now())));
  }

  /** Records what has changed; the first call also reads the earlier events. Not thread-safe. */
  void poll() {
    if (!initialised) {
      initialised = true;
      begin();
    }
    if (skipped < Math.min(SKIPS_MAX, states / STATES_FOR_A_SKIP)) {
      skipped++;
    } else {
      skipped = 0;
      look();
    }
  }

  private void begin() {
    try {
      List<FleetEvent> before = files.read();
      synchronized (this) {
        before.forEach(this::keep);
      }
    } catch (IOException e) {
      LOG.info("events=not-read reason=\"{}\"", e.toString());
    }
    long now = System.currentTimeMillis();
    add(List.of(FleetEvent.of(now, "ok", List.of(node), node + " started.", false)));
  }

  private void look() {
    try {
      api.withdrawResolvedAcks();
      long wallMillis = System.currentTimeMillis();
      List<Object> inputs =
          List.of(newestEvent, driver.links().stream().map(link -> link.status().state()).toList());
      if (inputs.equals(stillAfter) && Math.abs(wallMillis - lookedMillis) < STILL_MILLIS) {
        return;
      }
      Optional<FleetHistory.SavedState> changed = api.recordStateChanges();
      changed.ifPresent(causes::write);
      states = changed.map(now -> now.periods().size()).orElse(states);
      // The overview costs far more than a snapshot, so it is made only to describe a change.
      undescribed |= changed.isPresent();
      List<FleetEvent> found = new ArrayList<>();
      if (undescribed) {
        Optional<Overview> overview = api.overview(true);
        undescribed = overview.isEmpty();
        overview.ifPresent(now -> found.addAll(difference.next(now, System.currentTimeMillis())));
      }
      Function<SwarmNode, Boolean> rest =
          core -> {
            found.addAll(repairs.next(core));
            return repairs.isCurrent(core) && staysAsItIs(core.board(), wallMillis);
          };
      stillAfter = driver.query(rest).join() && !undescribed ? inputs : List.of();
      lookedMillis = wallMillis;
      add(found);
    } catch (RuntimeException e) {
      // The store is down or the node has stopped: the next poll finds the events.
    }
  }

  /** Whether no peer's state will change through silence alone before the next scan is due. */
  static boolean staysAsItIs(HealthBoard board, long wallMillis) {
    List<PeerState> later =
        board.views(wallMillis + STILL_MILLIS).stream().map(PeerView::state).toList();
    return later.stream().allMatch(PeerState::isReachable)
        || later.equals(board.views(wallMillis).stream().map(PeerView::state).toList());
  }

  private void add(List<FleetEvent> found) {
    if (found.isEmpty()) {
      return;
    }
    List<FleetEvent> numbered = new ArrayList<>();
    synchronized (this) {
      for (FleetEvent each : found) {
        FleetEvent next = each.with(last + 1);
        keep(next);
        numbered.add(next);
      }
    }
    try {
      files.append(numbered);
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.info("events=not-kept reason=\"{}\"", e.toString());
      }
      failing = true;
    }
  }

  private void keep(FleetEvent happening) {
    last = Math.max(last, happening.id());
    kept.addLast(happening);
    if (kept.size() > KEPT_MAX) {
      kept.removeFirst();
    }
  }

  /** Returns the events after the given ID, newest first. */
  synchronized List<FleetEvent> after(long id, int max) {
    long from = System.currentTimeMillis() - KEPT_MILLIS;
    List<FleetEvent> found = new ArrayList<>();
    Iterator<FleetEvent> newestFirst = kept.descendingIterator();
    while (newestFirst.hasNext() && found.size() < max) {
      FleetEvent each = newestFirst.next();
      if (each.id() <= id) {
        break;
      } else if (each.wallMillis() >= from) {
        found.add(each);
      }
    }
    return found;
  }

  /** Returns the events after the given ID as rows of a document, newest first. */
  List<Map<String, Object>> rows(long after, int max) {
    long now = System.currentTimeMillis();
    List<Map<String, Object>> rows = new ArrayList<>();
    for (FleetEvent each : after(after, max)) {
      Map<String, Object> row = each.document();
      row.put("age_s", Math.max(0, (now - each.wallMillis()) / 1_000));
      rows.add(row);
    }
    return rows;
  }

  /** Returns how many repairs started on all machines in the last day, and their outcomes. */
  synchronized Repairs repairs() {
    long from = System.currentTimeMillis() - TimeUnit.DAYS.toMillis(1);

    long rehearsed = repairs(from, RepairEventFinder.REHEARSED);
    long begun = repairs(from, "running") - repairs(from, RepairEventFinder.SPARED) - rehearsed;
    long helped = repairs(from, "done");
    long failed = repairs(from, "failed");
    // Repairs that a user approved have no start event.
    return new Repairs(
        new Repairs.Counts(Math.max(begun, helped + failed), helped, failed, rehearsed));
  }

  private long repairs(long fromMillis, String state) {
    return kept.stream()
        .filter(each -> !each.rule().isEmpty() && each.state().equals(state))
        .filter(each -> each.wallMillis() >= fromMillis)
        .count();
  }
}
