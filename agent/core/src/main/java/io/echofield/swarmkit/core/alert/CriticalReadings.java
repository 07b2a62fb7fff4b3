package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the critical readings of each machine, even across brief recoveries.
 *
 * <p>Each reading has a leaky bucket that fills while the reading is critical and drains a quarter
 * as fast while it is not. A steady failure fills it in {@code silent_after}, one that is present
 * half of the time in under three times that, and one below a fifth of the time never.
 */
final class CriticalReadings {
  private static final long DRAIN_PARTS = 4;

  /** How long the end of a failure is remembered for its all-clear. */
  private static final long KEPT_MILLIS = 8 * 86_400_000L;

  /** Stands in for the reading if a critical report names none. */
  private static final Reading UNNAMED = new Reading("health", 0, HealthState.CRITICAL);

  private final long fullMillis;
  private final SortedMap<Author, SortedMap<String, Fault>> faults = new TreeMap<>();

  /** When each reading was last found to have recovered, by machine and name; monotonic. */
  private final SortedMap<String, Long> endedMono = new TreeMap<>();

  /**
   * A reading that is critical now or was recently.
   *
   * @param reading its last critical value
   * @param inherited whether it was critical when this process first saw the machine
   * @param healthyMillis how long the reading was healthy since its previous failure; 0 if unknown
   *     or less than {@code silent_after}
   * @param filledMillis the fill level of the leaky bucket
   * @param fineMono when the reading stopped being critical; empty while it is critical
   * @param flaps whether the reading has become critical again after a brief recovery
   */
  record Fault(
      Reading reading,
      long sinceMono,
      boolean inherited,
      long healthyMillis,
      long filledMillis,
      OptionalLong fineMono,
      boolean flaps) {
    Fault critical(Reading value, long filled) {
      return new Fault(
          value,
          sinceMono,
          inherited,
          healthyMillis,
          filled,
          OptionalLong.empty(),
          flaps || fineMono.isPresent());
    }

    Fault fine(long nowMono, long filled) {
      return new Fault(
          reading,
          sinceMono,
          inherited,
          healthyMillis,
          filled,
          OptionalLong.of(fineMono.orElse(nowMono)),
          flaps);
    }

    /** Whether the reading is critical now or is flapping. */
    boolean isActive() {
      return fineMono.isEmpty() || flaps;
    }
  }

  CriticalReadings(long fullMillis) {
    this.fullMillis = fullMillis;
  }

  /** Applies the latest reports. The critical readings of a missing machine stay as they are. */
  void follow(List<PeerView> views, Now now, long stepMillis) {
    SortedSet<Author> known = new TreeSet<>();
    for (PeerView view : views) {
      known.add(AlertedMachine.idOf(view));
      if (view.state().isThere()) {
        follow(view, now, stepMillis);
      }
    }
    faults.keySet().retainAll(known);
    endedMono.values().removeIf(ended -> now.monoMillis() - ended > KEPT_MILLIS);
  }

  private void follow(PeerView view, Now now, long stepMillis) {
    Author machine = AlertedMachine.idOf(view);
    boolean first = !faults.containsKey(machine);
    SortedMap<String, Fault> own = faults.computeIfAbsent(machine, any -> new TreeMap<>());
    SortedMap<String, Reading> critical = critical(view);
    long mono = now.monoMillis();
    for (Map.Entry<String, Fault> each : own.entrySet()) {
      Fault fault = each.getValue();
      Reading value = critical.remove(each.getKey());
      if (value != null) {
        each.setValue(
            fault.critical(value, Math.min(fullMillis, fault.filledMillis() + stepMillis)));
      } else {
        each.setValue(fault.fine(mono, fault.filledMillis() - stepMillis / DRAIN_PARTS));
        endedMono.put(key(machine, each.getKey()), each.getValue().fineMono().getAsLong());
      }
    }
    own.values().removeIf(fault -> isOver(fault, mono));
    long age = first ? Math.max(0, now.wallMillis() - view.sinceWallMillis()) : 0;
    critical.forEach(
        (name, value) -> {
          long fine = mono - endedMono.getOrDefault(key(machine, name), mono);
          long healthy = fine >= fullMillis ? fine : 0;
          own.put(
              name, new Fault(value, mono - age, first, healthy, 0, OptionalLong.empty(), false));
        });
  }

  private boolean isOver(Fault fault, long nowMono) {
    return fault.filledMillis() < 0 || nowMono - fault.fineMono().orElse(nowMono) >= fullMillis;
  }

  private static SortedMap<String, Reading> critical(PeerView view) {
    SortedMap<String, Reading> critical = new TreeMap<>();
    if (view.state() == PeerState.CRITICAL) {
      view.readings().stream()
          .filter(reading -> reading.state() == HealthState.CRITICAL)
          .forEach(reading -> critical.put(reading.name(), reading));
      if (critical.isEmpty()) {
        critical.put(UNNAMED.name(), UNNAMED);
      }
    }
    return critical;
  }

  /** Returns the active failures of a machine, by name. */
  List<Fault> of(Author machine) {
    return faults.getOrDefault(machine, Collections.emptySortedMap()).values().stream()
        .filter(Fault::isActive)
        .toList();
  }

  /**
   * Returns when the readings of an incident recovered, by this node's wall clock. If this process
   * did not see that, it is the time of the first such call.
   */
  long recoveredMillis(Author machine, List<String> names, long sinceMillis, Now now) {
    long sinceMono = now.monoMillis() - (now.wallMillis() - sinceMillis);
    long ended = Long.MIN_VALUE;
    for (String name : names.isEmpty() ? List.of("") : names) {
      long mono =
          endedMono.merge(
              key(machine, name), now.monoMillis(), (old, next) -> old > sinceMono ? old : next);
      ended = Math.max(ended, mono);
    }
    return now.wallMillis() - (now.monoMillis() - ended);
  }

  private static String key(Author machine, String reading) {
    return machine + " " + reading;
  }
}
