package io.echofield.swarmkit.core.order;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.List;
import java.util.Optional;

/**
 * The kinds of task that transfer data outside the ledger (Y-1). They use no action slot, and stay
 * RUNNING across a restart.
 */
public enum TransferKind {
  LOGS("fetch-logs"),
  OUTPUT("fetch-output"),
  DOCTOR("fetch-doctor"),
  GET("file-get"),
  PUT("file-put");

  private static final List<TransferKind> ALL = List.of(values());

  private final String action;

  TransferKind(String action) {
    this.action = action;
  }

  public ActionName action() {
    return new ActionName(action);
  }

  /** Returns the task whose output the given transfer fetches, if any. */
  public static Optional<TaskKey> outputOf(TaskView task) {
    return of(task)
        .filter(kind -> kind == OUTPUT)
        .map(kind -> task.spec().parameters().get("task"))
        .filter(id -> id.matches("[0-9a-f]{32}"))
        .map(id -> new TaskId(Bytes.ofHex(id)).key());
  }

  /**
   * Returns a task's transfer kind; empty for other tasks. A script may have the same action name,
   * but takes no parameters.
   */
  public static Optional<TransferKind> of(TaskView task) {
    if (task.target().isPresent() && !task.spec().parameters().isEmpty()) {
      for (TransferKind kind : ALL) {
        if (kind.action.equals(task.body().action().text())) {
          return Optional.of(kind);
        }
      }
    }
    return Optional.empty();
  }

  /** Whether a task puts a file into a folder of a machine. */
  public static boolean putsInto(TaskView task, Author machine, String folder) {
    return task.target().equals(Optional.of(machine))
        && task.body().action().equals(PUT.action())
        && task.spec().parameters().getOrDefault("path", "").startsWith(folder + "/");
  }
}
