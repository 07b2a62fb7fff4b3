package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Marks alert records that no longer apply as outdated, so that startup need not read years of
 * them. Confined to the driver thread.
 */
final class OutdatedRecords {
  private record Version(TaskKey task, LogId log, long seq, HybridTime time) {
    Version(TaskView task) {
      this(task.id().key(), task.create().log(), task.create().seq(), task.create().hlc());
    }

    /** Whether one author wrote both, and this one later, in the same or a following epoch. */
    boolean replaces(Version other, Ledger ledger) {
      if (log.equals(other.log)) {
        return seq > other.seq;
      }
      return log.author().equals(other.log.author())
          && ledger.reader().log(log, 1, 1, 1).stream()
              .anyMatch(first ->
                  first.entry().body() instanceof Body.EpochStart start
                      && start.earlier().stream().anyMatch(other::isWithin));
    }

    private boolean isWithin(Body.EpochStart.EarlierEpoch epoch) {
      return epoch.epoch() == log.epoch() && seq <= epoch.seq();
    }
  }

  private final long retentionMillis;

  /** The records that their authors have not replaced; usually one for each subject. */
  private final SortedMap<String, List<Version>> latestBySubject = new TreeMap<>();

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
   * Registers a record that replaces earlier ones on its subject, and returns the one that applies.
   * Clocks decide only between records whose logs do not order them, because they may be wrong.
   */
  TaskView register(SwarmNode node, TaskView task, String subject) {
    Ledger ledger = node.ledger();
    Version next = new Version(task);
    List<Version> all = new ArrayList<>(latestBySubject.getOrDefault(subject, List.of()));
    all.remove(next);
    all.add(next);
    List<Version> latest = new ArrayList<>();
    for (Version one : all) {
      if (all.stream().anyMatch(other -> other.replaces(one, ledger))) {
        ledger.index().markOutdated(one.task());
      } else {
        latest.add(one);
      }
    }
    latestBySubject.put(subject, List.copyOf(latest));
    return latest.stream()
        .max(Comparator.comparing(Version::time).thenComparing(Version::task))
        .filter(newest -> !newest.equals(next))
        .flatMap(newest -> ledger.task(newest.task()))
        .orElse(task);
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
