package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;

/** Checks the task reference that each kind of entry must have. */
final class TaskReference {
  private TaskReference() {}

  /** Rejects a task reference that is invalid for the entry's kind. */
  static void check(Body body, Bytes task) throws InvalidBytes {
    Limits.require(fits(body, task), "task reference does not fit the kind");
  }

  private static boolean fits(Body body, Bytes task) {
    return switch (body) {
      case Body.Create _, Body.EpochStart _ -> task.isEmpty();
      case Body.RosterItem _ -> task.equals(TaskId.ROSTER.bytes());
      case Body.Edit _,
          Body.Life _,
          Body.Cancel _,
          Body.Reopen _,
          Body.Approve _,
          Body.Note _,
          Body.Result _ ->
          namesTask(body, task);
    };
  }

  private static boolean namesTask(Body body, Bytes task) {
    // Individually signed entries (S-kinds) need the full task ID; others may use just the task
    // key.
    boolean named =
        task.size() == TaskId.BYTES || (task.size() == TaskKey.BYTES && !body.requiresSignature());
    // The roster's task key is reserved for roster items.
    return named && !task.startsWith(TaskKey.ROSTER.bytes());
  }
}
