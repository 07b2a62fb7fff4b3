package io.echofield.swarmkit.core.health;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The results of a health cycle.
 *
 * @param readings the readings that are published to all nodes
 * @param details additional readings for local rules and operators; never rated, and published only
 *     if {@code health.readings} names them
 * @param reasons the cause of a reading in one line, by the reading's name: {@code no process}
 * @param remembered the details whose values are from before the agent started
 */
public record Findings(
    List<Reading> readings,
    List<Reading> details,
    SortedMap<String, String> reasons,
    List<Reading> remembered) {
  public Findings {
    readings = List.copyOf(readings);
    details = List.copyOf(details);
    reasons = Collections.unmodifiableSortedMap(new TreeMap<>(reasons));
    remembered = List.copyOf(remembered);
  }

  public Findings(
      List<Reading> readings, List<Reading> details, SortedMap<String, String> reasons) {
    this(readings, details, reasons, List.of());
  }

  public static Findings of(List<Reading> readings) {
    return new Findings(readings, List.of(), new TreeMap<>());
  }

  /** Returns these findings combined with the given ones. */
  public Findings and(Findings other) {
    SortedMap<String, String> why = new TreeMap<>(reasons);
    why.putAll(other.reasons);
    return new Findings(
        concat(readings, other.readings),
        concat(details, other.details),
        why,
        concat(remembered, other.remembered));
  }

  /** Returns these findings with all details {@link #remembered}. */
  public Findings asRemembered() {
    return new Findings(readings, details, reasons, details);
  }

  /** Returns these findings without the {@link #remembered} details. */
  public Findings measured() {
    return new Findings(
        readings, details.stream().filter(one -> !remembered.contains(one)).toList(), reasons);
  }

  /** Returns only the readings that are not ok, with their reasons. */
  public Findings problems() {
    return new Findings(
        readings.stream().filter(one -> one.state() != HealthState.OK).toList(),
        List.of(),
        reasons);
  }

  private static List<Reading> concat(List<Reading> one, List<Reading> other) {
    return Stream.concat(one.stream(), other.stream()).toList();
  }
}
