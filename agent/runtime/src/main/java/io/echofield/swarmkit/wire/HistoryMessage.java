package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;

/**
 * A request for health history, or the reply to one. Fields as in {@code history.proto}; times are
 * whole seconds, in milliseconds.
 */
public record HistoryMessage(
    Kind kind,
    Author recipient,
    Author subject,
    boolean paid,
    int summarySeconds,
    long clockMillis,
    long fromMillis,
    long untilMillis,
    Bytes summaries,
    Bytes scales) {
  /**
   * The message types, named as in the schema. All except {@code REQUEST} and {@code ANSWER} are
   * refusals.
   */
  public enum Kind {
    REQUEST,
    ANSWER,
    METERED,
    RADIO,
    UNREACHABLE,
    LIMIT
  }

  /** Returns the reply to this request, covering its period from {@code sinceMillis} onwards. */
  public HistoryMessage reply(Kind reply, Author requester, long sinceMillis, Bytes content) {
    return new HistoryMessage(
        reply,
        requester,
        subject,
        paid,
        summarySeconds,
        clockMillis,
        sinceMillis,
        untilMillis,
        content,
        Bytes.EMPTY);
  }

  public HistoryMessage withScales(Bytes encoded) {
    return new HistoryMessage(
        kind,
        recipient,
        subject,
        paid,
        summarySeconds,
        clockMillis,
        fromMillis,
        untilMillis,
        summaries,
        encoded);
  }
}
