package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.HexFormat;
import java.util.Optional;

/**
 * What this process has learnt about the clock of one task's creator by asking (H-5).
 *
 * <p>The creator read its clock after the question was written and before the answer arrived. That
 * bounds its time from both sides, however long the notes were under way. One thread.
 */
final class ClockExchange {
  /** How long a node waits for an answer if nothing contradicts its clock. */
  static final long TIMEOUT_MILLIS = 15_000;

  // fixed
  private final Author creator;

  // of the latest question
  private String nonce = "";
  private Now asked;
  private Optional<Now> answered = Optional.empty();
  private long answerMillis;

  // of all questions
  private boolean everAnswered;

  /** The least that the creator's clock is ahead of this process's monotonic one. */
  private long offsetMillisMin;

  ClockExchange(TaskView task, Now now) {
    creator = task.creator();
    asked = now;
    offsetMillisMin = ExpiryEvidence.earliestMillis(task.create()) - now.monoMillis();
  }

  /** Returns the note of a new question. Answers to earlier ones no longer apply. */
  Body.Note ask(long random, Now now) {
    nonce = HexFormat.of().toHexDigits(random);
    asked = now;
    answered = Optional.empty();
    return ClockNotes.question(nonce, now.wallMillis());
  }

  /** Takes a verified answer, if it is the first to the latest question. */
  void take(ClockNotes.Answer answer, Now now) {
    if (answered.isEmpty() && answer.nonce().equals(nonce)) {
      answered = Optional.of(now);
      everAnswered = true;
      answerMillis = answer.wallMillis();
      offsetMillisMin = Math.max(offsetMillisMin, answerMillis - now.monoMillis());
    }
  }

  boolean awaits(Author author) {
    return answered.isEmpty() && creator.equals(author);
  }

  /** Returns when the answer to the latest question arrived. */
  Optional<Now> answered() {
    return answered;
  }

  boolean wasEverAnswered() {
    return everAnswered;
  }

  long timeoutMono() {
    return asked.monoMillis() + TIMEOUT_MILLIS;
  }

  /** Returns the earliest time that the creator's clock can show now. */
  long earliestMillis(Now now) {
    return offsetMillisMin + now.monoMillis();
  }

  /** Returns the latest time that it can show; call only after the answer. */
  long latestMillis(Now now) {
    // The monotonic clock stops while a machine is suspended.
    return answerMillis
        + Math.max(now.monoMillis() - asked.monoMillis(), now.wallMillis() - asked.wallMillis());
  }
}
