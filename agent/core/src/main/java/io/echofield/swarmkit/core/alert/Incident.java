package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An incident that a node has reported, as the ledger has it.
 *
 * @param task the finished task that records it
 * @param reporter the node that reported it
 * @param number shown in each alert about it
 * @param subject the broken link that caused an absence, the critical readings, or the stalled
 *     task; may be empty
 * @param offered the stalled repair for which the alert gave a command, or empty
 * @param sinceMillis when it began
 * @param reportedMillis when the first alert was sent
 * @param toldMillis when the last alert or reminder was sent
 * @param machines all that it concerns, with the time of each one's all-clear; 0 if none was sent
 * @param shutDown those of them that had been shut down properly by then
 */
public record Incident(
    TaskKey task,
    Author reporter,
    String number,
    Kind kind,
    String subject,
    String offered,
    long sinceMillis,
    long reportedMillis,
    long toldMillis,
    SortedMap<Author, Long> machines,
    Collection<Author> shutDown) {
  public Incident {
    machines = Collections.unmodifiableSortedMap(new TreeMap<>(machines));
    shutDown = List.copyOf(shutDown);
  }

  /** Returns the names in the subject of a critical incident; released senders record none. */
  public static List<String> readings(String subject) {
    return subject.isEmpty() ? List.of() : List.of(subject.split(" ", -1));
  }

  /** Whether its alert was about this problem, if it was about that machine. */
  boolean covers(AlertCondition trouble) {
    if (kind == Kind.CRITICAL && trouble.kind() == Kind.STUCK) {
      return offered.equals(trouble.subject());
    }
    // An incident without readings is about those that were critical then.
    boolean later =
        subject.isEmpty()
            && trouble.fault().filter(fault -> !fault.inherited()).isPresent()
            && trouble.sinceMillis() > reportedMillis;
    // Another reading may keep the incident open while this one recovers and fails again.
    long healthy = trouble.fault().map(CriticalReadings.Fault::healthyMillis).orElse(0L);
    boolean relapse = isShared() && healthy > 0 && trouble.sinceMillis() - healthy > reportedMillis;
    return trouble.belongsTo(kind, subject) && !later && !relapse;
  }

  /** Whether it is about several readings. */
  boolean isShared() {
    return kind == Kind.CRITICAL && readings(subject).size() > 1;
  }

  /** Returns the machines of which no end was reported yet. */
  public List<Author> left() {
    return missing(machines);
  }

  /** Returns the machines without a time of their return. */
  static List<Author> missing(SortedMap<Author, Long> machines) {
    return machines.keySet().stream().filter(machine -> machines.get(machine) == 0).toList();
  }

  boolean isMissing(Author machine) {
    return machines.getOrDefault(machine, 1L) == 0;
  }

  boolean isOver() {
    return !machines.containsValue(0L);
  }

  /** Returns when the all-clear for the last machine was sent. */
  long overMillis() {
    return machines.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /** Whether it covers a machine that fell silent at this time. */
  public boolean tells(Author machine, long sinceMillis) {
    Long back = machines.get(machine);
    return back != null && (back == 0 || back >= sinceMillis);
  }
}
