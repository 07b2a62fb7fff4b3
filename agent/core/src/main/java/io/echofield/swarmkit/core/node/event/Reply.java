package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.id.TaskId;
import java.util.Optional;

/** The answer to a command, sent when its writes are durable. */
public record Reply(long id, Result result) {
  /** Whether the command was carried out. */
  public sealed interface Result {}

  /** The command was carried out. {@code task} is the task that was created or changed. */
  public record Accepted(Optional<TaskId> task) implements Result {}

  /**
   * The command was refused and nothing was written. {@code reason} is one line that includes the
   * next step.
   */
  public record Refused(Kind kind, String reason) implements Result {
    /** The category of a refusal, on which callers can act. */
    public enum Kind {
      NOT_FOUND,
      NOT_LEGAL,
      DENIED,
      INVALID,
      /** The store has no space left; try again when there is some. */
      STORE_FULL,
      /** The store's disk failed; the node tries it again automatically. */
      STORE_FAILED,
      /** The heap has no room for more tasks. */
      HEAP_FULL
    }
  }
}
