package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.ActionName;
import java.util.List;
import java.util.Optional;

/**
 * The tasks whose bytes travel beside the ledger (Y-1). They take no action's place, and stay
 * RUNNING over a restart.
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

  /** Returns the kind of a task. Scripts take no parameters, so one may have the same name. */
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
}
