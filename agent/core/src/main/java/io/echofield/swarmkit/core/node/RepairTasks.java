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
 * <p>Only a person's cancel stops the repair of a fault, and only of that one. After any other end
 * the rule starts again. One thread.
 */
final class RepairTasks {
  private final NodeContext node;
  private final Healer healer;

  RepairTasks(NodeContext node, Healer healer) {
    this.node = node;
    this.healer = healer;
  }

  /** Call before the rules see the findings of a health cycle. */
  void follow(Episode episode, LedgerWriter writer, long run) {
    Optional<TaskKey> key = episode.task();
    if (key.isEmpty()
        || writer.runner().running().runs(key.get())
        || !node.ledger.mayWrite(node.self)) {
      return;
    }
    Optional<TaskView> task = node.ledger.task(key.get()).filter(one -> !isVoid(one));
    boolean continues =
        switch (episode.phase()) {
          case CALM, VERIFIES -> true; // the readings end these
          case OPEN -> task.isPresent() && followOpen(episode, task.get(), writer);
          // No action runs. The runner notices that only if the task is still running.
          case ACTS -> task.filter(one -> one.status() == TaskStatus.RUNNING).isPresent();
          case FINISHED -> followFinished(episode, task);
        };
    if (!continues) {
      // Without an episode, it would run outside of the rule's condition and limits.
      task.filter(one -> !one.settled())
          .ifPresent(one -> cancel(key.get(), CancelReason.REPLACED.text(), writer));
      healer.again(episode, run);
    }
  }

  /** Call after the rules have seen the findings: a cancel ends with its fault. */
  void endCancel(Episode episode, long run) {
    if (episode.phase() == Phase.FINISHED
        && episode.hasRecovered()
        && episode
            .task()
            .flatMap(node.ledger::task)
            .filter(this::isCancelledByPerson)
            .isPresent()) {
      healer.again(episode, run);
    }
  }

  /**
   * Reopens a task whose attempts are used up. The new generation needs its own approval if each
   * action does.
   *
   * @return whether the episode continues
   */
  private boolean followOpen(Episode episode, TaskView task, LedgerWriter writer) {
    if (!task.settled()) {
      return true;
    } else if (isCancelledByPerson(task)) {
      healer.cancelled(episode);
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
  private boolean followFinished(Episode episode, Optional<TaskView> task) {
    if (task.filter(one -> !one.settled()).isPresent()) {
      healer.reopened(episode);
      return true;
    }
    ExecutionGate gate = node.parts.gate();
    boolean hasWorkLeft =
        task.flatMap(RepairNote::wouldDo).isPresent()
            || episode.rule().steps().stream().anyMatch(step -> gate.precautions(step).changes());
    return !hasWorkLeft
        || task.filter(this::isCancelledByPerson).isPresent()
        || gate.whyPassive(episode.rule().name(), episode.action()).isPresent();
  }

  /** Ignores a task from before a restore: its fault may have ended long ago. */
  private boolean isCancelledByPerson(TaskView task) {
    return task.status() == TaskStatus.CANCELLED
        && !CancelReason.read(task.reason()).isOfOwnRepair()
        && task.create().log().equals(node.own.id());
  }

  /** Whether a task can never run. */
  private boolean isVoid(TaskView task) {
    return !task.counts() || task.collision() || node.ledger.floor().forgets(task.create());
  }

  /** Whether another task for this node is about to run the episode's action. */
  boolean othersAct(Episode episode, LedgerWriter writer) {
    return writer.runner().dueTasks(episode.action()).stream()
        .flatMap(key -> node.ledger.task(key).stream())
        .filter(task -> task.target().filter(node.self::equals).isPresent())
        .filter(task -> task.body().action().equals(episode.action()))
        .anyMatch(task -> !task.settled() && !isVoid(task) && !isBehindAnother(task));
  }

  /** Such a task may wait for ever, as in a roll that has stopped. */
  private boolean isBehindAnother(TaskView task) {
    return task.after().isPresent()
        && task.after()
            .flatMap(earlier -> node.ledger.task(earlier.key()))
            .filter(earlier -> earlier.status() == TaskStatus.DONE)
            .isEmpty();
  }

  void cancel(TaskKey key, String reason, LedgerWriter writer) {
    node.ledger
        .task(key)
        .ifPresent(
            task ->
                TaskSteps.cancel(task, reason)
                    .ifPresent(body -> writer.writeOwn(task.id().bytes(), body)));
  }
}
