package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.time.WallTime;
import java.time.Instant;
import java.util.Map;

/** Builds the parts that all JSON documents of the API have in common. */
public final class Documents {
  /** The field of an error whose call may have been carried out. */
  public static final String UNANSWERED = "unanswered";

  private Documents() {}

  /** Returns a new document whose first field is its schema: {@code echofield.VERB/1}. */
  public static Row of(String call) {
    return new Row().with("schema", "echofield." + call + "/1");
  }

  /** Adds the state, reason and next step of a link of a node that is not running. */
  public static void putStopped(Map<String, Object> link) {
    link.put("state", "down");
    link.put("reason", "no agent runs");
    link.put("next", "echofield agent run");
  }

  public static String time(long wallMillis) {
    return Instant.ofEpochMilli(wallMillis).toString();
  }

  /** Adds {@code since}, unless the clock was not set then. */
  public static void putSince(Map<String, Object> document, long wallMillis) {
    if (WallTime.isPossible(wallMillis)) {
      document.put("since", time(wallMillis));
    }
  }

  /** Adds an age in seconds, unless the clock was not set at that time. */
  public static void putAge(
      Map<String, Object> row, String field, long wallMillis, long nowMillis) {
    if (WallTime.isPossible(wallMillis)) {
      row.put(field, Math.max(0, (nowMillis - wallMillis) / 1_000));
    }
  }
}
