package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Marks alert records that no longer apply as outdated, so that startup need not read years of
 * them. Confined to the driver thread.
 */
final class OutdatedRecords {
  private record LatestRecord(TaskKey task, HybridTime time) {}

  private final long retentionMillis;
  private final SortedMap<String, LatestRecord> latestBySubject = new TreeMap<>();

  /** End times of the incidents that are resolved but not yet outdated. */
  private final SortedMap<TaskKey, Long> endMillisByIncident = new TreeMap<>();

  private long newestIncidentMillis;

  /**
   * Creates an instance that treats an incident as outdated {@code retentionMillis} after it ended.
   */
  OutdatedRecords(long retentionMillis) {
    this.retentionMillis = retentionMillis;
  }

  /**
   * Registers a record that replaces earlier ones on its subject. Returns whether it is the newest.
   */
  boolean registerIfLatest(SwarmNode node, TaskView task, String subject) {
    LatestRecord next = new LatestRecord(task.id().key(), task.create().hlc());
    LatestRecord before = latestBySubject.putIfAbsent(subject, next);
    int order = before == null ? 0 : next.time().compareTo(before.time());
    if (order > 0) {
      latestBySubject.put(subject, next);
      node.ledger().index().markOutdated(before.task());
    } else if (order < 0) {
      node.ledger().index().markOutdated(next.task());
    }
    return order >= 0;
  }

  /** Registers an incident, and marks incidents that ended long ago as outdated. */
  void registerIncident(SwarmNode node, TaskView task, Incident incident) {
    TaskKey key = task.id().key();
    endMillisByIncident.remove(key);
    if (task.create().hlc().wallMillis() > newestIncidentMillis) {
      newestIncidentMillis = task.create().hlc().wallMillis();
      endMillisByIncident
          .entrySet()
          .removeIf(each -> outdateIfOld(node, each.getKey(), each.getValue()));
    }
    if (incident.isResolved() && !outdateIfOld(node, key, incident.resolvedMillis())) {
      endMillisByIncident.put(key, incident.resolvedMillis());
    }
  }

  /**
   * Marks an incident as outdated if both the clock and the newest incident show that it is old.
   * Otherwise a wrong clock could permanently outdate all incidents.
   */
  private boolean outdateIfOld(SwarmNode node, TaskKey key, long resolvedMillis) {
    boolean old =
        Math.min(node.now().wallMillis(), newestIncidentMillis) - resolvedMillis > retentionMillis;
    if (old) {
      node.ledger().index().markOutdated(key);
    }
    return old;
  }
}
