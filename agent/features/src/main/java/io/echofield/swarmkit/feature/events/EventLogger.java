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

  private static final long RETENTION_MILLIS = TimeUnit.DAYS.toMillis(7);
  private static final int EVENTS_MAX = 2_000;

  /**
   * Number of recorded states per skipped poll. A snapshot visits every machine, so large fleets
   * are polled less often.
   */
  private static final int STATES_PER_SKIPPED_POLL = 100;

  private static final int SKIPS_MAX = 4;

  /** Maximum interval between scans while the node is idle. */
  static final long IDLE_SCAN_INTERVAL_MILLIS = 15_000;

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
  private final OverviewDiff overviewDiff = new OverviewDiff();

  /** The events, oldest first; guarded by this object's monitor. */
  private final Deque<FleetEvent> events = new ArrayDeque<>();

  private volatile Optional<Now> newestEvent = Optional.empty();

  /**
   * The node's latest event and the link states at the last scan; empty if that scan left work to
   * do.
   */
  private List<Object> idleInputs = List.of();

  private long lastScanMillis;
  private long lastEventId;
  private int stateCount;
  private int skippedPolls;
  private boolean initialised;
  private boolean writeFailing;
  private boolean diffPending;

  EventLogger(FeatureContext context, Path folder, CausesFile causes) {
    this.api = context.api();
    this.causes = causes;
    this.node = context.name().text();
    this.files = new EventFiles(folder);
    this.driver = context.driver();
    driver.addHook(AfterCommitHook.of((core, now) -> newestEvent = Optional.of(core.now())));
  }

  /** Records changes as events. The first call also loads the stored events. Not thread-safe. */
  void poll() {
    if (!initialised) {
      initialised = true;
      initialise();
    }
    if (skippedPolls < Math.min(SKIPS_MAX, stateCount / STATES_PER_SKIPPED_POLL)) {
      skippedPolls++;
    } else {
      skippedPolls = 0;
      scan();
    }
  }

  private void initialise() {
    try {
      List<FleetEvent> before = files.read();
      synchronized (this) {
        before.forEach(this::retain);
      }
    } catch (IOException e) {
      LOG.info("events=not-read reason=\"{}\"", e.toString());
    }
    long now = System.currentTimeMillis();
    add(List.of(FleetEvent.of(now, "ok", List.of(node), node + " started.", false)));
  }

  private void scan() {
    try {
      api.withdrawResolvedAcks();
      long wallMillis = System.currentTimeMillis();
      List<Object> inputs =
          List.of(newestEvent, driver.links().stream().map(link -> link.status().state()).toList());
      if (inputs.equals(idleInputs)
          && Math.abs(wallMillis - lastScanMillis) < IDLE_SCAN_INTERVAL_MILLIS) {
        return;
      }
      Optional<FleetHistory.SavedState> changed = api.recordStateChanges();
      changed.ifPresent(causes::write);
      stateCount = changed.map(now -> now.periods().size()).orElse(stateCount);
      // The overview costs far more than a snapshot, so it is made only to describe a change.
      diffPending |= changed.isPresent();
      List<FleetEvent> found = new ArrayList<>();
      if (diffPending) {
        Optional<Overview> overview = api.overview(true);
        diffPending = overview.isEmpty();
        overview.ifPresent(now -> found.addAll(overviewDiff.next(now, System.currentTimeMillis())));
      }
      Function<SwarmNode, Boolean> rest =
          core -> {
            found.addAll(repairs.next(core));
            return repairs.isCaughtUp(core) && arePeerStatesStable(core.board(), wallMillis);
          };
      idleInputs = driver.query(rest).join() && !diffPending ? inputs : List.of();
      lastScanMillis = wallMillis;
      add(found);
    } catch (RuntimeException e) {
      // The store is down or the node has stopped: the next poll finds the events.
    }
  }

  /** Whether no peer's state will change through silence alone before the next scan is due. */
  static boolean arePeerStatesStable(HealthBoard board, long wallMillis) {
    List<PeerState> later =
        board.views(wallMillis + IDLE_SCAN_INTERVAL_MILLIS).stream().map(PeerView::state).toList();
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
        FleetEvent next = each.withId(lastEventId + 1);
        retain(next);
        numbered.add(next);
      }
    }
    try {
      files.append(numbered);
      writeFailing = false;
    } catch (IOException e) {
      if (!writeFailing) {
        LOG.info("events=not-kept reason=\"{}\"", e.toString());
      }
      writeFailing = true;
    }
  }

  private void retain(FleetEvent event) {
    lastEventId = Math.max(lastEventId, event.id());
    events.addLast(event);
    if (events.size() > EVENTS_MAX) {
      events.removeFirst();
    }
  }

  /** Returns the events after the given ID, newest first. */
  synchronized List<FleetEvent> eventsAfter(long id, int max) {
    long from = System.currentTimeMillis() - RETENTION_MILLIS;
    List<FleetEvent> found = new ArrayList<>();
    Iterator<FleetEvent> newestFirst = events.descendingIterator();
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
    for (FleetEvent each : eventsAfter(after, max)) {
      Map<String, Object> row = each.toDocument();
      row.put("age_s", Math.max(0, (now - each.wallMillis()) / 1_000));
      rows.add(row);
    }
    return rows;
  }

  /** Returns how many repairs started on all machines in the last day, and their outcomes. */
  synchronized Repairs repairs() {
    long from = System.currentTimeMillis() - TimeUnit.DAYS.toMillis(1);

    long rehearsed = repairs(from, RepairEventFinder.DRY_RUN_STATE);
    long begun =
        repairs(from, "running") - repairs(from, RepairEventFinder.CANCELLED_STATE) - rehearsed;
    long helped = repairs(from, "done");
    long failed = repairs(from, "failed");
    // Repairs that a user approved have no start event.
    return new Repairs(
        new Repairs.Counts(Math.max(begun, helped + failed), helped, failed, rehearsed));
  }

  private long repairs(long fromMillis, String state) {
    return events.stream()
        .filter(each -> !each.rule().isEmpty() && each.state().equals(state))
        .filter(each -> each.wallMillis() >= fromMillis)
        .count();
  }
}
