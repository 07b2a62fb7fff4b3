package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;

/**
 * A request for past health, or the reply to one. Fields as in {@code history.proto}; times are
 * whole seconds, in milliseconds.
 */
public record HistoryMessage(
    Kind kind,
    Author to,
    Author about,
    boolean paid,
    long clockMillis,
    long fromMillis,
    long untilMillis,
    Bytes summaries) {
  /** Named as in the schema. All but the first two are refusals. */
  public enum Kind {
    REQUEST,
    ANSWER,
    METERED,
    RADIO,
    UNREACHABLE,
    LIMIT
  }

  /** Returns the reply to this request, about the part of its period from a time on. */
  public HistoryMessage reply(Kind reply, Author asker, long sinceMillis, Bytes content) {
    return new HistoryMessage(
        reply, asker, about, paid, clockMillis, sinceMillis, untilMillis, content);
  }
}
