package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A reported incident, as recorded in the ledger.
 *
 * @param task the finished task that records it
 * @param reporter the node that reported it
 * @param number the short identifier shown in each alert about the incident
 * @param subject the broken link that caused an absence, the critical readings, or the stalled
 *     task; may be empty
 * @param offeredRepair the stalled repair for which the alert gave a command, or empty
 * @param sinceMillis when the incident began
 * @param reportedMillis when the first alert was sent
 * @param lastAlertMillis when the last alert or reminder was sent
 * @param machines the affected machines, each with the time of its all-clear; 0 if none was sent
 * @param shutDownMachines the machines that had been shut down cleanly at the time of their
 *     all-clear
 */
public record Incident(
    TaskKey task,
    Author reporter,
    String number,
    Kind kind,
    String subject,
    String offeredRepair,
    long sinceMillis,
    long reportedMillis,
    long lastAlertMillis,
    SortedMap<Author, Long> machines,
    Collection<Author> shutDownMachines) {
  public Incident {
    machines = Collections.unmodifiableSortedMap(new TreeMap<>(machines));
    shutDownMachines = List.copyOf(shutDownMachines);
  }

  /**
   * Returns the reading names in the subject of a critical incident. Earlier releases record none.
   */
  public static List<String> readings(String subject) {
    return subject.isEmpty() ? List.of() : List.of(subject.split(" ", -1));
  }

  /** Whether this incident's alert covered a condition. Does not compare the machines. */
  boolean covers(AlertCondition condition) {
    if (kind == Kind.CRITICAL && condition.kind() == Kind.STUCK) {
      return offeredRepair.equals(condition.subject());
    }
    // An incident that names no readings covers those that were critical when it was reported.
    boolean later =
        subject.isEmpty()
            && condition.fault().filter(fault -> !fault.preexisting()).isPresent()
            && condition.sinceMillis() > reportedMillis;
    // Another reading may keep the incident open while this one recovers and fails again.
    long healthy = condition.fault().map(CriticalReadings.Failure::healthyMillis).orElse(0L);
    boolean relapse =
        hasSeveralReadings() && healthy > 0 && condition.sinceMillis() - healthy > reportedMillis;
    return condition.belongsTo(kind, subject) && !later && !relapse;
  }

  /** Whether this incident involves several critical readings. */
  boolean hasSeveralReadings() {
    return kind == Kind.CRITICAL && readings(subject).size() > 1;
  }

  /** Returns the machines that have had no all-clear yet. */
  public List<Author> unresolvedMachines() {
    return unresolvedIn(machines);
  }

  /** Returns the machines whose recovery time is 0, that is, which have not recovered. */
  static List<Author> unresolvedIn(SortedMap<Author, Long> machines) {
    return machines.keySet().stream().filter(machine -> machines.get(machine) == 0).toList();
  }

  boolean isOpenFor(Author machine) {
    return machines.getOrDefault(machine, 1L) == 0;
  }

  boolean isResolved() {
    return !machines.containsValue(0L);
  }

  /** Returns when the all-clear for the last machine was sent. */
  long resolvedMillis() {
    return machines.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /** Whether this incident includes a machine and was not resolved for it before the given time. */
  public boolean coversMachine(Author machine, long sinceMillis) {
    Long back = machines.get(machine);
    return back != null && (back == 0 || back >= sinceMillis);
  }
}
