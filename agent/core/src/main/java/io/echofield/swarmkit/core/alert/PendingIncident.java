package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.Author;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An incident that no node has reported yet, as far as this node knows.
 *
 * @param subject the broken link that caused an absence, the critical readings, or the stalled
 *     task; may be empty
 * @param noticedMillis when this node found that an alert is needed
 * @param machines the recovery time of each machine, by key ID; 0 if it has not recovered
 * @param sent whether this node sent the alert, but the ledger could not be written yet
 */
public record PendingIncident(
    String number,
    Kind kind,
    String subject,
    long sinceMillis,
    long noticedMillis,
    SortedMap<Author, Long> machines,
    boolean sent) {
  public PendingIncident {
    machines = Collections.unmodifiableSortedMap(new TreeMap<>(machines));
  }

  /** Returns when the last machine came back; 0 if any is still missing. */
  long untilMillis() {
    return machines.containsValue(0L)
        ? 0
        : machines.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  List<Author> unresolvedMachines() {
    return Incident.unresolvedIn(machines);
  }

  PendingIncident withMachines(SortedMap<Author, Long> others) {
    return new PendingIncident(number, kind, subject, sinceMillis, noticedMillis, others, sent);
  }

  PendingIncident asSent() {
    return new PendingIncident(number, kind, subject, sinceMillis, noticedMillis, machines, true);
  }
}
