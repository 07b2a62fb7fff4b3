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
 * machine was last reachable. {@link Kept} carries this across restarts. Confined to the driver
 * thread.
 */
public final class FleetHistory {
  private static final String MISSING = "missing";

  /** Time after a node's start by which all its links and checks have started. */
  private static final long START_MILLIS = 60_000;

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
   * @param watched whether this node observed the start of the period
   */
  public record Spell(String state, long sinceMillis, boolean watched) {}

  /**
   * The part of the history that is persisted across restarts.
   *
   * @param spells the periods, keyed by a machine's {@code KEY}, by {@code KEY READING} or by
   *     {@code link NAME}
   */
  public record Kept(SortedMap<String, Spell> spells, SortedMap<Author, LinkName> lastLinks) {}

  private final LastLinks links = new LastLinks();
  private final AlertIndex alertIndex = new AlertIndex();

  /** Periods restored from an earlier process that no observation has contradicted yet. */
  private final SortedMap<String, Spell> earlier = new TreeMap<>();

  /** The machines that were reachable at the last snapshot, as seen by this process. */
  private final Set<String> heard = new TreeSet<>();

  private SortedMap<String, Spell> spells = new TreeMap<>();
  private SortedMap<String, Spell> before = spells;
  private List<Object> states = List.of();
  private boolean changed = true;
  private long startedMillis;
  private long clockOffsetMillis;

  /** Restores what an earlier process stored. */
  public void recall(Kept kept) {
    earlier.putAll(kept.spells());
    earlier.values().removeIf(spell -> !WallTime.isPossible(spell.sinceMillis()));
    links.recall(kept.lastLinks());
  }

  /** Takes a snapshot; returns what to store if a state changed since the last call. */
  public Optional<Kept> glance(SwarmNode node, List<LinkStatus> statuses, long nowMillis) {
    List<PeerView> unused = look(node, statuses, nowMillis);
    if (!changed) {
      return Optional.empty();
    }
    changed = false;
    SortedMap<String, Spell> all = new TreeMap<>(spells);
    all.putAll(earlier);
    SortedMap<Author, LinkName> last = links.all();
    last.keySet().removeIf(machine -> !all.containsKey(machine.toString()));
    return Optional.of(new Kept(all, last));
  }

  /**
   * Records all states, and returns the peers with the start times of their states taken from this
   * history.
   */
  List<PeerView> look(SwarmNode node, List<LinkStatus> statuses, long nowMillis) {
    startedMillis = nowMillis - node.uptimeSeconds() * 1_000;
    boolean settled = nowMillis - startedMillis > START_MILLIS;
    links.follow(node);
    before = spells;
    spells = new TreeMap<>();
    followClock(node.now());
    List<Object> seen = new ArrayList<>();
    List<PeerView> views = new ArrayList<>();
    for (PeerView view : node.board().views(nowMillis)) {
      String key = AlertedMachine.idOf(view).toString();
      // Only messages received since the start are evidence; a stored report or initial silence is
      // not.
      boolean isNews = view.peer().filter(p -> p.heardWallMillis() > startedMillis).isPresent();
      boolean isThere = view.state().isThere();
      if (isThere) {
        view.report()
            .ifPresent(report -> seen.add(readings(key, report, heard.contains(key), nowMillis)));
      }
      if (isThere && view.report().filter(FleetHistory::isStarting).isPresent()) {
        keepReadings(key, view.report());
      } else if (!isThere && nowMillis - view.sinceWallMillis() < RESTART_MILLIS) {
        keepReadings(key, Optional.empty());
      }
      Spell now =
          new Spell(
              isThere ? view.state().word() : MISSING,
              view.sinceWallMillis(),
              isThere ? heard.contains(key) : isNews);
      views.add(view.since(note(key, now, isNews).sinceMillis()));
      seen.add(List.of(key, view.state(), links.of(view)));
      if (isNews && isThere) {
        heard.add(key);
      } else {
        heard.remove(key);
      }
    }
    for (LinkStatus link : statuses) {
      boolean works = link.state() == LinkStatus.State.UP || link.state() == LinkStatus.State.AWAY;
      // A link that retries is still down.
      Spell now =
          lasting(key(link), new Spell(works ? "up" : "down", link.sinceWallMillis(), true));
      seen.add(
          List.of(
              link.name(),
              note(key(link), now, true).state(),
              link.state() == LinkStatus.State.UP));
    }
    if (node.report().isPresent()) {
      String key = node.self().toString();
      HealthReport report = node.report().get();
      boolean watched = before.containsKey(key);
      Spell now = lasting(key, new Spell(report.state().word(), nowMillis, watched));
      // The first reports may lack the readings of slow checks.
      seen.add(note(key, now, settled).state());
      seen.add(readings(key, report, watched, nowMillis));
    }
    if (settled) {
      changed |= earlier.keySet().retainAll(spells.keySet());
    }
    heard.retainAll(spells.keySet());
    changed |= !seen.equals(states);
    states = seen;
    return views;
  }

  /** Records a machine's bad readings, and returns their names and states. */
  private List<String> readings(
      String machine, HealthReport report, boolean watched, long nowMillis) {
    List<String> bad = new ArrayList<>();
    for (Reading reading : report.readings()) {
      if (reading.state() != HealthState.OK) {
        String key = machine + " " + reading.name();
        bad.add(
            key
                + note(
                        key,
                        lasting(key, new Spell(reading.state().word(), nowMillis, watched)),
                        true)
                    .state());
      }
    }
    return bad;
  }

  private static boolean isStarting(HealthReport report) {
    return report.uptimeSeconds() * 1_000 < START_MILLIS;
  }

  /** Continues the periods of the readings that a restarting machine has not measured again yet. */
  private void keepReadings(String machine, Optional<HealthReport> report) {
    String prefix = machine + " ";
    before
        .subMap(prefix, prefix + Character.MAX_VALUE)
        .forEach(
            (key, spell) -> {
              if (report
                  .flatMap(first -> first.reading(key.substring(prefix.length())))
                  .isEmpty()) {
                spells.put(key, spell);
              }
            });
  }

  /** Returns the previous period if the state is unchanged, otherwise {@code fresh}. */
  private Spell lasting(String key, Spell fresh) {
    Spell last = before.get(key);
    return last != null && last.state().equals(fresh.state()) ? last : fresh;
  }

  /** Shifts the start times of the periods if the wall clock was stepped. */
  private void followClock(Now now) {
    long step = now.wallMillis() - now.monoMillis() - clockOffsetMillis;
    clockOffsetMillis += step;
    if (Math.abs(step) > STEP_MILLIS_MIN) {
      before.replaceAll(
          (key, one) -> new Spell(one.state(), one.sinceMillis() + step, one.watched()));
    }
  }

  /**
   * Stores and returns the present period.
   *
   * @param now the period as observed by this process; {@code watched} applies only if the state is
   *     new
   * @param isNews whether the state is certain enough to end a period of an earlier process
   */
  private Spell note(String key, Spell now, boolean isNews) {
    Spell old = earlier.get(key);
    Spell last = before.get(key);
    Spell spell = now;
    if (old != null && old.state().equals(now.state())) {
      spell = new Spell(now.state(), Math.min(old.sinceMillis(), now.sinceMillis()), old.watched());
    } else if (last != null && last.state().equals(now.state())) {
      spell = new Spell(now.state(), now.sinceMillis(), last.watched());
    }
    if (isNews && old != null && !old.state().equals(now.state())) {
      earlier.remove(key);
      changed = true;
    }
    spells.put(key, spell);
    return spell;
  }

  private static String key(LinkStatus link) {
    return "link " + link.name();
  }

  /** Returns the present period of a machine; this node has none before its first report. */
  public Optional<Spell> of(Author machine) {
    return Optional.ofNullable(spells.get(machine.toString()));
  }

  /** Returns the present period of a bad reading. */
  Optional<Spell> of(Author machine, Reading reading) {
    return Optional.ofNullable(spells.get(machine + " " + reading.name()));
  }

  /** Returns when a link last went up or down. */
  long sinceMillis(LinkStatus link) {
    return spells.get(key(link)).sinceMillis();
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
