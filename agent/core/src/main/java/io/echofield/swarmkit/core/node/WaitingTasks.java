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
  private record Sampled(String kind, Optional<Reason> reason) {}

  private final NodeContext node;
  private final DueTasks due;
  private final SortedMap<TaskKey, Reason> waiting = new TreeMap<>();
  private final SortedMap<TaskKey, Sampled> sample = new TreeMap<>();
  private Reason lastReason = WaitCode.WAIT_BUSY.reason();
  private long lookAgainMono = Long.MIN_VALUE;

  WaitingTasks(NodeContext node, DueTasks due) {
    this.node = node;
    this.due = due;
  }

  /**
   * Examines a task. If it was sampled and its wait reason has changed, queues its entire wait
   * group.
   */
  void examine(TaskKey key, Runnable examination) {
    waiting.remove(key);
    examination.run();
    // The gate is not consulted while another action is running, so there is no new reason to
    // compare.
    if (sample.containsKey(key) && !due.awaitsHands(key)) {
      Sampled before = sample.remove(key);
      if (!before.reason().equals(waitingFor(key))) {
        due.lookAtAll(before.kind());
      }
    }
  }

  /**
   * Examines all due tasks again, because something changed that the gate considers, or because a
   * new key verifies more entries. New keys appear only in an open swarm, where no tasks of others
   * run, so settled tasks are not affected.
   */
  void lookAgain() {
    if (hasMany()) {
      lookAtSample();
    } else {
      due.lookAtAll();
    }
  }

  private void lookAtSample() {
    due.lookAtSample().forEach((key, kind) -> sample.put(key, new Sampled(kind, waitingFor(key))));
  }

  /** Examines the waiting tasks again from time to time; returns whether it did. */
  boolean timePassed(Now now) {
    if (now.monoMillis() < lookAgainMono) {
      return false;
    }
    lookAgainMono =
        now.monoMillis()
            + TaskRunner.LOOK_AGAIN_MILLIS * (1 + due.kinds() / TaskRunner.LOOKED_AT_MAX);
    if (hasMany()) {
      lookAtSample();
    } else {
      waiting.keySet().forEach(due::look);
    }
    return true;
  }

  /** Returns why a due task does not run; empty if it is not waiting. */
  Optional<Reason> waitingFor(TaskKey key) {
    return node.limits.isFull(Resource.HEAP) && due.restored(key)
        ? Optional.of(WaitCode.WAIT_AT_LIMIT.reason())
        : Optional.ofNullable(waiting.get(key));
  }

  /** Returns tasks that wait for this reason, at most {@value TaskRunner#LOOKED_AT_MAX}. */
  List<TaskKey> because(WaitCode code) {
    return (hasMany() ? due.ofKinds(code.name() + " ") : waiting.keySet().stream())
        .filter(key -> waitingFor(key).filter(reason -> reason.is(code)).isPresent())
        .limit(TaskRunner.LOOKED_AT_MAX)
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
    waiting.put(key, lastReason);
  }

  boolean hasMany() {
    return due.size() > TaskRunner.LOOKED_AT_MAX;
  }
}
