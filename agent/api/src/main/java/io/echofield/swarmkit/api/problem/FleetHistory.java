package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.alert.AlertedMachine;
import io.echofield.swarmkit.core.alert.LastLinks;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.FailureDates;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.link.LinkStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records when each machine, unhealthy reading and link entered its state, and on which link each
 * machine was last reachable. {@link SavedState} carries this across restarts. Confined to the
 * driver thread.
 */
public final class FleetHistory {
  private static final String MISSING = "missing";

  /** Time after a node's start by which all its links and checks have started. */
  private static final long STARTUP_MILLIS = 60_000;

  /** Longest absence that is treated as a restart, across which the machine's problems continue. */
  private static final long RESTART_MILLIS = 600_000;

  /**
   * Smallest change between the wall and monotonic clocks that is treated as a clock step, not
   * drift.
   */
  private static final long STEP_MILLIS_MIN = 5_000;

  /**
   * A period in which a machine or link has one state.
   *
   * @param startObserved whether this node observed the start of the period
   */
  public record StatePeriod(String state, long sinceMillis, boolean startObserved) {}

  /**
   * The part of the history that is persisted across restarts.
   *
   * @param periods the periods, keyed by a machine's {@code KEY}, by {@code KEY READING} or by
   *     {@code link NAME}
   */
  public record SavedState(
      SortedMap<String, StatePeriod> periods,
      SortedMap<Author, LinkName> lastLinks,
      Optional<FailureDates.Saved> failures) {}

  private final LastLinks links = new LastLinks();
  private final AlertIndex alertIndex = new AlertIndex();

  /** Periods restored from an earlier process that no observation has contradicted yet. */
  private final SortedMap<String, StatePeriod> restoredPeriods = new TreeMap<>();

  /** The machines that were reachable at the last snapshot, as seen by this process. */
  private final Set<String> reachableKeys = new TreeSet<>();

  private SortedMap<String, StatePeriod> periods = new TreeMap<>();
  private SortedMap<String, StatePeriod> previousPeriods = periods;
  private List<Object> previousStates = List.of();
  private boolean changed = true;
  private long startedMillis;
  private long clockOffsetMillis;

  /** Restores the history saved before the last restart. */
  public void restore(SwarmNode node, SavedState saved) {
    saved.failures().ifPresent(node.failureDates()::restore);
    restoredPeriods.putAll(saved.periods());
    restoredPeriods.values().removeIf(period -> !WallTime.isPlausible(period.sinceMillis()));
    links.restore(saved.lastLinks());
  }

  /** Takes a snapshot, and returns the state to persist if anything changed since the last call. */
  public Optional<SavedState> recordStateChanges(
      SwarmNode node, List<LinkStatus> statuses, long nowMillis) {
    var _ = update(node, statuses, nowMillis);
    if (!changed) {
      return Optional.empty();
    }
    changed = false;
    SortedMap<String, StatePeriod> all = new TreeMap<>(periods);
    all.putAll(restoredPeriods);
    SortedMap<Author, LinkName> last = links.all();
    last.keySet().removeIf(machine -> !all.containsKey(machine.toString()));
    return Optional.of(new SavedState(all, last, node.failureDates().saved()));
  }

  /**
   * Records all states, and returns the peers with the start times of their states taken from this
   * history.
   */
  List<PeerView> update(SwarmNode node, List<LinkStatus> statuses, long nowMillis) {
    startedMillis = nowMillis - node.uptimeSeconds() * 1_000;
    boolean settled = nowMillis - startedMillis > STARTUP_MILLIS;
    links.update(node);
    previousPeriods = periods;
    periods = new TreeMap<>();
    adjustForClockStep(node.now());
    List<Object> seen = new ArrayList<>();
    List<PeerView> views = new ArrayList<>();
    for (PeerView view : node.board().views(nowMillis)) {
      String key = AlertedMachine.idOf(view).toString();
      // Only messages received since the start are evidence; a stored report or initial silence is
      // not.
      boolean isFresh = view.peer().filter(p -> p.lastSeenWallMillis() > startedMillis).isPresent();
      boolean isReachable = view.state().isReachable();
      if (view.report().isPresent() && (isReachable || view.isCarried())) {
        HealthReport report = view.report().get();
        // A station's problem dates from the first visit that found it.
        seen.add(
            isReachable
                ? recordReadings(key, report, reachableKeys.contains(key), nowMillis)
                : recordReadings(key, report, true, view.reportedWallMillis()));
        if (isStarting(report)) {
          keepReadings(key, view.report());
        }
      } else if (!isReachable && nowMillis - view.sinceWallMillis() < RESTART_MILLIS) {
        keepReadings(key, Optional.empty());
      }
      StatePeriod now =
          new StatePeriod(
              isReachable ? view.state().word() : MISSING,
              view.sinceWallMillis(),
              isReachable ? reachableKeys.contains(key) : isFresh);
      long since = recordPeriod(key, now, isFresh).sinceMillis();
      // A visit begins a new absence, although the station was never reachable from here.
      views.add(view.isCarried() ? view : view.withSince(since));
      seen.add(List.of(key, view.state(), links.of(view)));
      if (isFresh && isReachable) {
        reachableKeys.add(key);
      } else {
        reachableKeys.remove(key);
      }
    }
    for (LinkStatus link : statuses) {
      boolean works = link.state() == LinkStatus.State.UP || link.state() == LinkStatus.State.AWAY;
      // A link that retries is still down.
      StatePeriod now =
          continuePeriod(
              key(link), new StatePeriod(works ? "up" : "down", link.sinceWallMillis(), true));
      seen.add(
          List.of(
              link.name(),
              recordPeriod(key(link), now, true).state(),
              link.state() == LinkStatus.State.UP));
    }
    if (node.report().isPresent()) {
      String key = node.self().toString();
      HealthReport report = node.report().get();
      boolean startObserved = previousPeriods.containsKey(key);
      StatePeriod now =
          continuePeriod(key, new StatePeriod(report.state().word(), nowMillis, startObserved));
      // The first reports may lack the readings of slow checks.
      seen.add(recordPeriod(key, now, settled).state());
      seen.add(recordReadings(key, report, startObserved, nowMillis));
    }
    if (settled) {
      changed |= restoredPeriods.keySet().retainAll(periods.keySet());
    }
    reachableKeys.retainAll(periods.keySet());
    node.failureDates().update(node);
    seen.add(node.failureDates().saved());
    changed |= !seen.equals(previousStates);
    previousStates = seen;
    return views;
  }

  /** Records a machine's bad readings, and returns their names and states. */
  private List<String> recordReadings(
      String machine, HealthReport report, boolean startObserved, long nowMillis) {
    List<String> bad = new ArrayList<>();
    for (Reading reading : report.readings()) {
      if (reading.state() != HealthState.OK) {
        String key = machine + " " + reading.name();
        bad.add(
            key
                + recordPeriod(
                        key,
                        continuePeriod(
                            key, new StatePeriod(reading.state().word(), nowMillis, startObserved)),
                        true)
                    .state());
      }
    }
    return bad;
  }

  private static boolean isStarting(HealthReport report) {
    return report.uptimeSeconds() * 1_000 < STARTUP_MILLIS;
  }

  /** Continues the periods of the readings that a restarting machine has not measured again yet. */
  private void keepReadings(String machine, Optional<HealthReport> report) {
    String prefix = machine + " ";
    previousPeriods
        .subMap(prefix, prefix + Character.MAX_VALUE)
        .forEach((key, period) -> {
          if (report.flatMap(first -> first.reading(key.substring(prefix.length()))).isEmpty()) {
            periods.put(key, period);
          }
        });
  }

  /** Returns the previous period if the state is unchanged, otherwise {@code fresh}. */
  private StatePeriod continuePeriod(String key, StatePeriod fresh) {
    StatePeriod last = previousPeriods.get(key);
    return last != null && last.state().equals(fresh.state()) ? last : fresh;
  }

  /** Shifts the start times of the periods if the wall clock was stepped. */
  private void adjustForClockStep(Now now) {
    long step = now.wallMillis() - now.monoMillis() - clockOffsetMillis;
    clockOffsetMillis += step;
    if (Math.abs(step) > STEP_MILLIS_MIN) {
      previousPeriods.replaceAll((key, one) ->
          new StatePeriod(one.state(), one.sinceMillis() + step, one.startObserved()));
    }
  }

  /**
   * Records and returns the current state period.
   *
   * @param now the period as observed by this process; {@code watched} applies only if the state is
   *     new
   * @param isFresh whether the state is reliable enough to replace a period saved before the
   *     restart
   */
  private StatePeriod recordPeriod(String key, StatePeriod now, boolean isFresh) {
    StatePeriod old = restoredPeriods.get(key);
    StatePeriod last = previousPeriods.get(key);
    StatePeriod period = now;
    if (old != null && old.state().equals(now.state())) {
      period =
          new StatePeriod(
              now.state(), Math.min(old.sinceMillis(), now.sinceMillis()), old.startObserved());
    } else if (last != null && last.state().equals(now.state())) {
      period = new StatePeriod(now.state(), now.sinceMillis(), last.startObserved());
    }
    if (isFresh && old != null && !old.state().equals(now.state())) {
      restoredPeriods.remove(key);
      changed = true;
    }
    periods.put(key, period);
    return period;
  }

  private static String key(LinkStatus link) {
    return "link " + link.name();
  }

  /**
   * Returns how long a machine has been in its current state; empty for this node before its first
   * report.
   */
  public Optional<StatePeriod> of(Author machine) {
    return Optional.ofNullable(periods.get(machine.toString()));
  }

  /** Returns how long an unhealthy reading has been in its current state. */
  Optional<StatePeriod> of(Author machine, Reading reading) {
    return Optional.ofNullable(periods.get(machine + " " + reading.name()));
  }

  /** Returns when a link last went up or down. */
  long sinceMillis(LinkStatus link) {
    return periods.get(key(link)).sinceMillis();
  }

  /** Returns when this node started, by its present clock. */
  long startedMillis() {
    return startedMillis;
  }

  /** Returns which machines are expected to be away, and which problems are acknowledged. */
  public AlertIndex alertIndex() {
    return alertIndex;
  }

  public LastLinks links() {
    return links;
  }
}
