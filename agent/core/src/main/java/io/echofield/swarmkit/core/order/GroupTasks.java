package io.echofield.swarmkit.core.order;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/** How the task of one machine names the head of its group (G-1). Pure. */
public final class GroupTasks {

  /** In a salt after the head's key, so that other tasks need no look-up. */
  private static final int SALT_MARK = 0x67727570;

  private GroupTasks() {}

  public static Bytes salt(TaskKey head, int index) {
    return head.bytes()
        .concat(
            Bytes.copyOf(ByteBuffer.allocate(Long.BYTES).putInt(SALT_MARK).putInt(index).array()));
  }

  /**
   * Returns the head that a task's salt names. Only the head's notes show that it belongs to it.
   */
  public static Optional<TaskKey> headOf(TaskView task) {
    Bytes salt = task.body().salt();
    return salt.intAt(TaskKey.BYTES) == SALT_MARK
        ? Optional.of(new TaskKey(salt.slice(0, TaskKey.BYTES)))
        : Optional.empty();
  }

  /** Returns that head, if it is known and has the same creator. */
  public static Optional<TaskView> head(
      TaskView task, Function<TaskKey, Optional<TaskView>> tasks) {
    return headOf(task).flatMap(tasks).filter(head -> head.creator().equals(task.creator()));
  }
}
