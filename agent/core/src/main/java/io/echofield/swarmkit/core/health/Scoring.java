package io.echofield.swarmkit.core.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Summarises readings as an overall state and a score.
 *
 * <p>State: the worst of all readings; OK without any. Score: 100, less {@value #DEGRADED_COSTS}
 * for each degraded reading and {@value #CRITICAL_COSTS} for each critical one, not below 0. With
 * 100 all readings are OK, and one critical reading weighs more than two degraded ones.
 *
 * @param score 0 worst to 100 best
 */
public record Scoring(HealthState state, int score) {
  static final int BEST_SCORE = 100;
  static final int DEGRADED_COSTS = 20;
  static final int CRITICAL_COSTS = 50;

  public static Scoring of(List<Reading> readings) {
    HealthState worst = HealthState.OK;
    int score = BEST_SCORE;
    for (Reading reading : readings) {
      worst = worst.worse(reading.state());
      score -= penalty(reading.state());
    }
    return new Scoring(worst, Math.max(0, score));
  }

  /**
   * Selects the readings for a report, sorted by name. Keeps the worse of two with the same name,
   * and at most the {@link HealthReport#READINGS_MAX} worst overall. Schedule timestamps are
   * dropped first.
   */
  public static List<Reading> forReport(List<Reading> readings) {
    return forReport(readings, List.of());
  }

  /**
   * Like {@link #forReport(List)}; of readings with the same state, the named ones are dropped
   * last.
   */
  public static List<Reading> forReport(List<Reading> readings, List<String> named) {
    SortedMap<String, Reading> byName = new TreeMap<>();
    for (Reading reading : readings) {
      byName.merge(reading.name(), reading, Scoring::worse);
    }
    List<Reading> selected = new ArrayList<>(byName.values());
    selected.sort(
        Comparator.comparing(Reading::state)
            .reversed()
            .thenComparing(reading -> !named.contains(reading.name()))
            .thenComparing(ScheduleReading::isTime)
            .thenComparing(Reading::name));
    selected = selected.subList(0, Math.min(selected.size(), HealthReport.READINGS_MAX));
    selected.sort(Comparator.comparing(Reading::name));
    return selected;
  }

  private static Reading worse(Reading one, Reading other) {
    return one.state().compareTo(other.state()) >= 0 ? one : other;
  }

  private static int penalty(HealthState state) {
    return switch (state) {
      case OK -> 0;
      case DEGRADED -> DEGRADED_COSTS;
      case CRITICAL, OFFLINE -> CRITICAL_COSTS;
    };
  }
}
