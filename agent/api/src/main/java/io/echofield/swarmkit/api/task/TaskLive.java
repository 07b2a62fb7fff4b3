package io.echofield.swarmkit.api.task;

import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code task.live}: what a running script or command has printed since the last
 * call.
 *
 * @param attempt identifies the attempt; when it changes, the output starts again at offset 0
 * @param offset the offset to pass in the next call
 * @param limit a message that explains why no more output arrives before the task ends
 */
public record TaskLive(String attempt, List<Piece> pieces, long offset, Optional<String> limit) {
  /** Consecutive bytes of one stream. They may end within a character. */
  public record Piece(boolean stderr, String base64) {}
}
