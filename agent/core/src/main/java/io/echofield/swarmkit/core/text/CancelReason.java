package io.echofield.swarmkit.core.text;

import java.util.stream.Stream;

/**
 * Why a node cancels a task automatically. The ledger stores only the text, and released nodes
 * compare it, so its words must not change.
 */
public enum CancelReason {
  // Reasons for which a node cancels its own repair.
  RULE_CHANGED("its rule was changed or removed"),
  WELL_AGAIN("well again without an action"),
  UNSEEN("nothing more was seen of it"),
  REPLACED("its outcome is unknown, so its rule starts again"),

  // Reasons for which an operator cancels the tasks of a removed member (C-20).
  TARGET_REMOVED("its machine was removed before it reported a result"),
  AUTHOR_REMOVED("the machine that asked for it was removed; add it again"),
  HOLDER_REMOVED("the machine that took it was removed, outcome unknown"),
  EARLIER_LOST("the task before it cannot run: a machine was removed"),

  // Reasons for which retention cancels a task that cannot start. The outcome of the task's group
  // is unchanged.
  EXPIRED("cannot start: it has expired"),
  REMOVED("cannot start: its machine was removed"),
  BLOCKED("cannot start: the task before it did not succeed"),

  /** Any other reason, such as text entered by a user. */
  OTHER("");

  private final String text;

  CancelReason(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  public static CancelReason read(String stored) {
    return Stream.of(values())
        .filter(reason -> reason.text.equals(stored))
        .findFirst()
        .orElse(OTHER);
  }

  /** Whether this is a reason for which a node cancels its own repair. */
  public boolean isOfOwnRepair() {
    return this == RULE_CHANGED || this == WELL_AGAIN || this == UNSEEN || this == REPLACED;
  }
}
