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
 * as fast while it is not. A constant failure fills the bucket in {@code silent_after}. A failure
 * that is present half of the time takes less than three times as long. A failure that is present
 * less than a fifth of the time never fills it.
 */
final class CriticalReadings {
  private static final long DRAIN_DIVISOR = 4;

  /** How long a reading's recovery time is retained for use in the all-clear message. */
  private static final long RETENTION_MILLIS = 8 * 86_400_000L;

  /** Placeholder used when a critical report contains no critical reading. */
  private static final Reading UNNAMED = new Reading("health", 0, HealthState.CRITICAL);

  private final long capacityMillis;
  private final SortedMap<Author, SortedMap<String, Failure>> failuresByMachine = new TreeMap<>();

  /** When each reading was last found to have recovered, by machine and name; monotonic. */
  private final SortedMap<String, Long> recoveredMonoByReading = new TreeMap<>();

  /**
   * A reading that is critical now or was recently.
   *
   * @param reading its last critical value
   * @param preexisting whether it was critical when this process first saw the machine
   * @param healthyMillis how long the reading was healthy since its previous failure; 0 if unknown
   *     or less than {@code silent_after}
   * @param bucketLevelMillis the fill level of the leaky bucket
   * @param healthySinceMono when the reading stopped being critical; empty while it is critical
   * @param flapping whether the reading has become critical again after a brief recovery
   */
  record Failure(
      Reading reading,
      long sinceMono,
      boolean preexisting,
      long healthyMillis,
      long bucketLevelMillis,
      OptionalLong healthySinceMono,
      boolean flapping) {
    Failure critical(Reading value, long filled) {
      return new Failure(
          value,
          sinceMono,
          preexisting,
          healthyMillis,
          filled,
          OptionalLong.empty(),
          flapping || healthySinceMono.isPresent());
    }

    Failure asHealthy(long nowMono, long filled) {
      return new Failure(
          reading,
          sinceMono,
          preexisting,
          healthyMillis,
          filled,
          OptionalLong.of(healthySinceMono.orElse(nowMono)),
          flapping);
    }

    /** Whether the reading is critical now or is flapping. */
    boolean isActive() {
      return healthySinceMono.isEmpty() || flapping;
    }
  }

  CriticalReadings(long capacityMillis) {
    this.capacityMillis = capacityMillis;
  }

  /** Applies the latest reports. The critical readings of a missing machine stay as they are. */
  void update(List<PeerView> views, Now now, long stepMillis) {
    SortedSet<Author> known = new TreeSet<>();
    for (PeerView view : views) {
      known.add(AlertedMachine.idOf(view));
      if (view.state().isReachable()) {
        update(view, now, stepMillis);
      }
    }
    failuresByMachine.keySet().retainAll(known);
    recoveredMonoByReading.values().removeIf(ended -> now.monoMillis() - ended > RETENTION_MILLIS);
  }

  private void update(PeerView view, Now now, long stepMillis) {
    Author machine = AlertedMachine.idOf(view);
    boolean first = !failuresByMachine.containsKey(machine);
    SortedMap<String, Failure> own =
        failuresByMachine.computeIfAbsent(machine, any -> new TreeMap<>());
    SortedMap<String, Reading> critical = critical(view);
    long mono = now.monoMillis();
    for (Map.Entry<String, Failure> each : own.entrySet()) {
      Failure fault = each.getValue();
      Reading value = critical.remove(each.getKey());
      if (value != null) {
        each.setValue(
            fault.critical(
                value, Math.min(capacityMillis, fault.bucketLevelMillis() + stepMillis)));
      } else {
        each.setValue(
            fault.asHealthy(mono, fault.bucketLevelMillis() - stepMillis / DRAIN_DIVISOR));
        recoveredMonoByReading.put(
            key(machine, each.getKey()), each.getValue().healthySinceMono().getAsLong());
      }
    }
    own.values().removeIf(fault -> hasEnded(fault, mono));
    long age = first ? Math.max(0, now.wallMillis() - view.sinceWallMillis()) : 0;
    critical.forEach((name, value) -> {
      long fine = mono - recoveredMonoByReading.getOrDefault(key(machine, name), mono);
      long healthy = fine >= capacityMillis ? fine : 0;
      own.put(name, new Failure(value, mono - age, first, healthy, 0, OptionalLong.empty(), false));
    });
  }

  private boolean hasEnded(Failure fault, long nowMono) {
    return fault.bucketLevelMillis() < 0
        || nowMono - fault.healthySinceMono().orElse(nowMono) >= capacityMillis;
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

  /** Returns the failures in a carried report. Nothing is known about their history. */
  static List<Failure> carriedFailures(PeerView view, long reportedMono) {
    return view.readings().stream()
        .filter(reading -> reading.state() == HealthState.CRITICAL)
        .map(reading -> new Failure(reading, reportedMono, true, 0, 0, OptionalLong.empty(), false))
        .toList();
  }

  /** Returns the active failures of a machine, by name. */
  List<Failure> activeFailures(Author machine) {
    return failuresByMachine.getOrDefault(machine, Collections.emptySortedMap()).values().stream()
        .filter(Failure::isActive)
        .toList();
  }

  /**
   * Returns when the readings of an incident recovered, by this node's wall clock. If this process
   * did not observe the recovery, the time of the first call is used.
   */
  long recoveredMillis(Author machine, List<String> names, long sinceMillis, Now now) {
    long sinceMono = now.monoMillis() - (now.wallMillis() - sinceMillis);
    long ended = Long.MIN_VALUE;
    for (String name : names.isEmpty() ? List.of("") : names) {
      long mono =
          recoveredMonoByReading.merge(
              key(machine, name), now.monoMillis(), (old, next) -> old > sinceMono ? old : next);
      ended = Math.max(ended, mono);
    }
    return now.wallMillis() - (now.monoMillis() - ended);
  }

  private static String key(Author machine, String reading) {
    return machine + " " + reading;
  }
}
