package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.id.TaskId;
import java.util.Optional;

/** The answer to a command, sent when its writes are durable. */
public record Reply(long id, Result result) {
  /** Whether the command was carried out. */
  public sealed interface Result {}

  /** It was carried out; {@code task}: the one that was created or changed. */
  public record Accepted(Optional<TaskId> task) implements Result {}

  /** It was refused, and nothing was written. {@code reason}: one line with the next step. */
  public record Refused(Kind kind, String reason) implements Result {
    /** The reason, as far as a caller can react to it. */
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
