package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Estimates the clock of a task's creator from time requests and their answers (H-5).
 *
 * <p>The creator read its clock after the request was written and before the answer arrived. This
 * gives a lower and an upper bound for its time, whatever the network delay. Not thread-safe.
 */
final class ClockExchange {
  /** Timeout of a time request when there is no evidence that this node's clock is wrong. */
  static final long TIMEOUT_MILLIS = 15_000;

  // Set at construction.
  private final Author creator;

  // State of the latest request.
  private String nonce = "";
  private Now requestedAt;
  private Optional<Now> answeredAt = Optional.empty();
  private long answerMillis;

  // State accumulated over all requests.
  private boolean everAnswered;

  /** Lower bound of the offset from this process's monotonic clock to the creator's wall clock. */
  private long offsetMillisMin;

  ClockExchange(TaskView task, Now now) {
    creator = task.creator();
    requestedAt = now;
    offsetMillisMin = ExpiryEvidence.earliestMillis(task.create()) - now.monoMillis();
  }

  /**
   * Starts a new time request and returns its note. Answers to earlier requests are then ignored.
   */
  Body.Note newRequest(long random, Now now) {
    nonce = HexFormat.of().toHexDigits(random);
    requestedAt = now;
    answeredAt = Optional.empty();
    return ClockNotes.request(nonce, now.wallMillis());
  }

  /** Records a verified answer if it is the first one to the latest request. */
  void onAnswer(ClockNotes.Answer answer, Now now) {
    if (answeredAt.isEmpty() && answer.nonce().equals(nonce)) {
      answeredAt = Optional.of(now);
      everAnswered = true;
      answerMillis = answer.wallMillis();
      offsetMillisMin = Math.max(offsetMillisMin, answerMillis - now.monoMillis());
    }
  }

  boolean awaitsAnswerFrom(Author author) {
    return answeredAt.isEmpty() && creator.equals(author);
  }

  /** Returns when the answer to the latest time request arrived. */
  Optional<Now> answeredAt() {
    return answeredAt;
  }

  boolean hasAsked() {
    return !nonce.isEmpty();
  }

  boolean wasEverAnswered() {
    return everAnswered;
  }

  long timeoutMono() {
    return requestedAt.monoMillis() + TIMEOUT_MILLIS;
  }

  /** Returns the earliest time that the creator's clock can show now. */
  long earliestMillis(Now now) {
    return offsetMillisMin + now.monoMillis();
  }

  /** Returns the latest time that the creator's clock can show now. Requires an answer. */
  long latestMillis(Now now) {
    // The monotonic clock stops while a machine is suspended.
    return answerMillis
        + Math.max(
            now.monoMillis() - requestedAt.monoMillis(),
            now.wallMillis() - requestedAt.wallMillis());
  }
}
