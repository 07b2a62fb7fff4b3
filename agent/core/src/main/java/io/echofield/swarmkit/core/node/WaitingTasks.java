package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Remembers why due tasks wait, and decides which of them are examined again. Not thread-safe. */
final class WaitingTasks {
  /** The wait group and previous wait reason of a sampled task. */
  private record Sample(String kind, Optional<Reason> reason) {}

  private final NodeContext node;
  private final DueTasks dueTasks;
  private final SortedMap<TaskKey, Reason> reasonByTask = new TreeMap<>();
  private final SortedMap<TaskKey, Sample> sampleByTask = new TreeMap<>();
  private Reason lastReason = WaitCode.WAIT_BUSY.reason();
  private long nextRecheckMono = Long.MIN_VALUE;

  WaitingTasks(NodeContext node, DueTasks dueTasks) {
    this.node = node;
    this.dueTasks = dueTasks;
  }

  /**
   * Examines a task. If it was sampled and its wait reason has changed, queues its entire wait
   * group.
   */
  void examine(TaskKey key, Runnable examination) {
    reasonByTask.remove(key);
    examination.run();
    // The gate is not consulted while another action is running, so there is no new reason to
    // compare.
    if (sampleByTask.containsKey(key) && !dueTasks.awaitsRunningAction(key)) {
      Sample before = sampleByTask.remove(key);
      if (!before.reason().equals(waitReason(key))) {
        dueTasks.enqueueAll(before.kind());
      }
    }
  }

  /**
   * Examines all due tasks again, because an input of the execution gate changed, or because a new
   * key verifies more entries. New keys appear only in an open swarm, where no tasks of others run,
   * so settled tasks are not affected.
   */
  void recheckAll() {
    if (usesSampling()) {
      recheckSample();
    } else {
      dueTasks.enqueueAll();
    }
  }

  private void recheckSample() {
    dueTasks
        .enqueueSample()
        .forEach((key, kind) -> sampleByTask.put(key, new Sample(kind, waitReason(key))));
  }

  /** Examines the waiting tasks again from time to time; returns whether it did. */
  boolean recheckIfDue(Now now) {
    if (now.monoMillis() < nextRecheckMono) {
      return false;
    }
    nextRecheckMono =
        now.monoMillis()
            + TaskRunner.RECHECK_INTERVAL_MILLIS
                * (1 + dueTasks.waitGroupCount() / TaskRunner.TASKS_PER_EVENT_MAX);
    if (usesSampling()) {
      recheckSample();
    } else {
      reasonByTask.keySet().forEach(dueTasks::enqueue);
    }
    return true;
  }

  /** Returns why a due task does not run; empty if it is not waiting. */
  Optional<Reason> waitReason(TaskKey key) {
    return node.limits.isFull(Resource.HEAP) && dueTasks.isUnloaded(key)
        ? Optional.of(WaitCode.WAIT_AT_LIMIT.reason())
        : Optional.ofNullable(reasonByTask.get(key));
  }

  /** Returns tasks that wait for this reason, at most {@value TaskRunner#TASKS_PER_EVENT_MAX}. */
  List<TaskKey> tasksWaitingFor(WaitCode code) {
    return (usesSampling()
            ? dueTasks.tasksInGroups(code.name() + " ")
            : reasonByTask.keySet().stream())
        .filter(key -> waitReason(key).filter(reason -> reason.is(code)).isPresent())
        .limit(TaskRunner.TASKS_PER_EVENT_MAX)
        .toList();
  }

  /**
   * Records why a task is waiting. Consecutive equal reasons share one object, since thousands of
   * tasks may have the same one.
   */
  void put(TaskKey key, Reason reason) {
    if (!reason.equals(lastReason)) {
      lastReason = reason;
    }
    reasonByTask.put(key, lastReason);
  }

  boolean usesSampling() {
    return dueTasks.size() > TaskRunner.TASKS_PER_EVENT_MAX;
  }
}
