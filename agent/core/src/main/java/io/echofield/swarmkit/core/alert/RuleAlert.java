package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.RuleNotification;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.Optional;

/**
 * An alert raised by a rule of a machine.
 *
 * @param task the task that gets a note when the alert is sent
 * @param text the text of a {@code notify}, or for a repair the problem as the rule names it
 * @param action the action that wrote the text or fixed the problem; may be empty
 * @param time when it happened, by the machine's clock
 */
public record RuleAlert(
    Cause cause, TaskKey task, Author machine, String text, String action, HybridTime time) {
  /** The reason for the alert. */
  public enum Cause {
    /** The rule ran a {@code notify} without an address. */
    NOTIFY,
    /** An action of the rule fixed the problem. */
    REPAIR
  }

  /** Returns the alert that a task stands for, whether it was sent or not. */
  static Optional<RuleAlert> of(TaskView task) {
    TaskKey key = task.id().key();
    return RuleNotification.of(task)
        .map(notification ->
            new RuleAlert(
                Cause.NOTIFY,
                key,
                task.creator(),
                notification.text(),
                notification.actionName(),
                task.create().hlc()))
        .or(() -> RepairNote.curedAt(task).flatMap(time -> ofRepair(task, time)));
  }

  private static Optional<RuleAlert> ofRepair(TaskView task, HybridTime time) {
    return RepairNote.of(task)
        .map(rule ->
            new RuleAlert(
                Cause.REPAIR,
                task.id().key(),
                task.creator(),
                rule.fault(),
                rule.lastAction(task).orElse(""),
                time));
  }
}
