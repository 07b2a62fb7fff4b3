package io.echofield.swarmkit.core.order;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/**
 * Encodes in a task's salt the reference to the head task of its group (G-1). Has no side effects.
 */
public final class GroupTasks {

  /** Marker that follows the head's key in a salt, so that tasks outside groups need no lookup. */
  private static final int SALT_MARK = 0x67727570;

  private GroupTasks() {}

  public static Bytes salt(TaskKey head, int index) {
    return head.bytes()
        .concat(
            Bytes.copyOf(ByteBuffer.allocate(Long.BYTES).putInt(SALT_MARK).putInt(index).array()));
  }

  /**
   * Returns the key of the group head in a task's salt. Only the head's notes prove that the task
   * belongs to the group.
   */
  public static Optional<TaskKey> headOf(TaskView task) {
    Bytes salt = task.body().salt();
    return salt.intAt(TaskKey.BYTES) == SALT_MARK
        ? Optional.of(new TaskKey(salt.slice(0, TaskKey.BYTES)))
        : Optional.empty();
  }

  /** Returns the head task of a task's group, if it is known and has the same creator. */
  public static Optional<TaskView> head(
      TaskView task, Function<TaskKey, Optional<TaskView>> tasks) {
    return headOf(task).flatMap(tasks).filter(head -> head.creator().equals(task.creator()));
  }
}
