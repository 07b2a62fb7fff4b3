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
  private record Latest(TaskKey task, HybridTime at) {}

  private final long keptMillis;
  private final SortedMap<String, Latest> latest = new TreeMap<>();

  /** End times of the incidents that are resolved but not yet outdated. */
  private final SortedMap<TaskKey, Long> ended = new TreeMap<>();

  private long newestIncidentMillis;

  /** {@code keptMillis}: how long an incident applies after its end. */
  OutdatedRecords(long keptMillis) {
    this.keptMillis = keptMillis;
  }

  /**
   * Registers a record that replaces earlier ones on its subject. Returns whether it is the newest.
   */
  boolean latest(SwarmNode node, TaskView task, String subject) {
    Latest next = new Latest(task.id().key(), task.create().hlc());
    Latest before = latest.putIfAbsent(subject, next);
    int order = before == null ? 0 : next.at().compareTo(before.at());
    if (order > 0) {
      latest.put(subject, next);
      node.ledger().index().outdate(before.task());
    } else if (order < 0) {
      node.ledger().index().outdate(next.task());
    }
    return order >= 0;
  }

  /** Registers an incident, and marks incidents that ended long ago as outdated. */
  void incident(SwarmNode node, TaskView task, Incident incident) {
    TaskKey key = task.id().key();
    ended.remove(key);
    if (task.create().hlc().wallMillis() > newestIncidentMillis) {
      newestIncidentMillis = task.create().hlc().wallMillis();
      ended.entrySet().removeIf(each -> outdateIfOld(node, each.getKey(), each.getValue()));
    }
    if (incident.isOver() && !outdateIfOld(node, key, incident.overMillis())) {
      ended.put(key, incident.overMillis());
    }
  }

  /**
   * Marks an incident as outdated if both the clock and the newest incident show that it is old.
   * Otherwise a wrong clock could permanently outdate all incidents.
   */
  private boolean outdateIfOld(SwarmNode node, TaskKey key, long overMillis) {
    boolean old = Math.min(node.now().wallMillis(), newestIncidentMillis) - overMillis > keptMillis;
    if (old) {
      node.ledger().index().outdate(key);
    }
    return old;
  }
}
