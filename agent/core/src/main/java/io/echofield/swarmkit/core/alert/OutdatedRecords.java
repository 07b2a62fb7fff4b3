package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reports to the ledger which records about alerts no longer apply, so that a start need not read
 * those of all years. On the node's thread.
 */
final class OutdatedRecords {
  private record Latest(TaskKey task, HybridTime at) {}

  private final long keptMillis;
  private final SortedMap<String, Latest> latest = new TreeMap<>();

  /** When each incident that is over, but not yet outdated, ended. */
  private final SortedMap<TaskKey, Long> ended = new TreeMap<>();

  private long newestIncidentMillis;

  /** {@code keptMillis}: how long an incident applies after its end. */
  OutdatedRecords(long keptMillis) {
    this.keptMillis = keptMillis;
  }

  /** Takes a record that replaces earlier ones of its subject; returns whether it is the newest. */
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

  /** Takes an incident. */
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

  /** A later incident must show its age too, or a wrong clock would outdate all for good. */
  private boolean outdateIfOld(SwarmNode node, TaskKey key, long overMillis) {
    boolean old = Math.min(node.now().wallMillis(), newestIncidentMillis) - overMillis > keptMillis;
    if (old) {
      node.ledger().index().outdate(key);
    }
    return old;
  }
}
