package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.heal.Healer;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.text.CancelReason;
import java.util.Optional;

/**
 * Keeps each episode consistent with its task, which operators, duplicate nodes, restores and
 * floors can end or remove at any time.
 *
 * <p>Only a manual cancellation stops a repair, and only for the current fault. If the task ends in
 * any other way, the rule starts again. Not thread-safe.
 */
final class RepairTasks {
  private final NodeContext node;
  private final Healer healer;

  RepairTasks(NodeContext node, Healer healer) {
    this.node = node;
    this.healer = healer;
  }

  /** Updates an episode to match its task. Call before the rules evaluate a health cycle. */
  void reconcile(Episode episode, LedgerWriter writer, long runningMillis) {
    Optional<TaskKey> key = episode.task();
    if (key.isEmpty()
        || writer.runner().runningActions().isRunning(key.get())
        || !node.ledger.mayWrite(node.self)) {
      return;
    }
    Optional<TaskView> task = node.ledger.task(key.get()).filter(one -> !canNeverRun(one));
    boolean continues =
        switch (episode.phase()) {
          case CALM, VERIFIES -> true; // Only new readings end these phases.
          case OPEN -> task.isPresent() && reconcileOpen(episode, task.get(), writer);
          // The action is no longer running. The task runner handles this only if the task's status
          // is still RUNNING.
          case ACTS -> task.filter(one -> one.status() == TaskStatus.RUNNING).isPresent();
          case FINISHED -> reconcileFinished(episode, task);
        };
    if (!continues) {
      // Cancel the task, because without an episode it would ignore the rule's condition and
      // limits.
      task.filter(one -> !one.isSettled())
          .ifPresent(one -> cancel(key.get(), CancelReason.REPLACED.text(), writer));
      healer.reset(episode, runningMillis);
    }
  }

  /**
   * Re-arms a manually cancelled rule once its fault has ended. Call after the rules have evaluated
   * a health cycle.
   */
  void rearmIfRecovered(Episode episode, long runningMillis) {
    if (episode.phase() == Phase.FINISHED
        && episode.hasRecovered()
        && episode
            .task()
            .flatMap(node.ledger::task)
            .filter(this::isCancelledByPerson)
            .isPresent()) {
      healer.reset(episode, runningMillis);
    }
  }

  /**
   * Reopens a task whose attempts are used up. If the rule requires approval per action, the new
   * generation must be approved again.
   *
   * @return whether the episode continues
   */
  private boolean reconcileOpen(Episode episode, TaskView task, LedgerWriter writer) {
    if (!task.isSettled()) {
      return true;
    } else if (isCancelledByPerson(task)) {
      healer.onCancelled(episode);
      return true;
    }
    if (task.status() != TaskStatus.FAILED) {
      return false;
    }
    Optional<Body.Reopen> reopen = TaskSteps.reopen(task);
    reopen.ifPresent(body -> writer.writeOwn(task.id().bytes(), body));
    return reopen.isPresent();
  }

  /** Returns whether the episode continues. A dry run or a notification is not repeated. */
  private boolean reconcileFinished(Episode episode, Optional<TaskView> task) {
    if (task.filter(one -> !one.isSettled()).isPresent()) {
      healer.onReopened(episode);
      return true;
    }
    ExecutionGate gate = node.parts.gate();
    boolean hasWorkLeft =
        task.flatMap(RepairNote::dryRunResult).isPresent()
            || episode.rule().steps().stream()
                .anyMatch(step -> gate.precautions(step).makesChanges());
    return !hasWorkLeft
        || task.filter(this::isCancelledByPerson).isPresent()
        || gate.whyPassive(episode.rule().name(), episode.action()).isPresent();
  }

  /**
   * Whether a task was cancelled manually. Ignores tasks from before a restore, whose fault may
   * have ended long ago.
   */
  private boolean isCancelledByPerson(TaskView task) {
    return task.status() == TaskStatus.CANCELLED
        && !CancelReason.read(task.reason()).isOfOwnRepair()
        && task.create().log().equals(node.ownLog.id());
  }

  /** Whether a task can never run. */
  private boolean canNeverRun(TaskView task) {
    return !task.accepted() || task.collision() || node.ledger.floor().forgets(task.create());
  }

  /** Whether another task for this node is about to run the episode's action. */
  boolean hasOtherTaskForAction(Episode episode, LedgerWriter writer) {
    return writer.runner().dueTasks(episode.action()).stream()
        .flatMap(key -> node.ledger.task(key).stream())
        .filter(task -> task.target().filter(node.self::equals).isPresent())
        .filter(task -> task.body().action().equals(episode.action()))
        .filter(writer.fullDisk()::mayRun)
        .anyMatch(task -> !task.isSettled() && !canNeverRun(task) && !awaitsPrerequisite(task));
  }

  /**
   * Whether a task's prerequisite is not done. Such a task may wait for ever, for example in a
   * stopped rollout.
   */
  private boolean awaitsPrerequisite(TaskView task) {
    return task.prerequisite().isPresent()
        && task.prerequisite()
            .flatMap(earlier -> node.ledger.task(earlier.key()))
            .filter(earlier -> earlier.status() == TaskStatus.DONE)
            .isEmpty();
  }

  void cancel(TaskKey key, String reason, LedgerWriter writer) {
    node.ledger
        .task(key)
        .ifPresent(task ->
            TaskSteps.cancel(task, reason)
                .ifPresent(body -> writer.writeOwn(task.id().bytes(), body)));
  }
}
