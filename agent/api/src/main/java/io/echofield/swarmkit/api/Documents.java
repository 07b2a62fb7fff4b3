package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.time.WallTime;
import java.time.Instant;
import java.util.Optional;

/** Builds the parts that all JSON documents of the API have in common. */
public final class Documents {
  /** Name of the field that marks an error after which the call may still have been executed. */
  public static final String UNANSWERED = "unanswered";

  private Documents() {}

  /** Returns a new document whose first field is its schema: {@code echofield.VERB/1}. */
  public static Row of(String call) {
    return new Row().with("schema", "echofield." + call + "/1");
  }

  /** Returns the document of a call with the fields of a record. */
  public static Row of(String call, Record content) {
    Row document = of(call).with(content);
    document.source = Optional.of(content);
    return document;
  }

  /** Returns the value for an optional JSON field that is omitted if the string is empty. */
  public static Optional<String> unlessEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  /** Returns the value for an optional JSON field that is omitted if the flag is false. */
  public static Optional<Boolean> unlessFalse(boolean flag) {
    return flag ? Optional.of(true) : Optional.empty();
  }

  public static String time(long wallMillis) {
    return Instant.ofEpochMilli(wallMillis).toString();
  }

  /** Formats a timestamp, or returns empty if it was taken before the clock was set. */
  public static Optional<String> knownTime(long wallMillis) {
    return WallTime.isPlausible(wallMillis) ? Optional.of(time(wallMillis)) : Optional.empty();
  }

  /**
   * Returns the age of a timestamp in seconds; empty if it was taken while the clock was not set.
   */
  public static Optional<Long> age(long wallMillis, long nowMillis) {
    return WallTime.isPlausible(wallMillis)
        ? Optional.of(Math.max(0, (nowMillis - wallMillis) / 1_000))
        : Optional.empty();
  }
}
