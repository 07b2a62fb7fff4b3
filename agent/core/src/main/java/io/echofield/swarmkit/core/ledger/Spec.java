package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.time.HybridTime;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of a task that may be edited, replaced as a whole.
 *
 * @param version 1 at creation; an edit uses the latest version seen plus one, up to 65,535
 * @param priority 0 lowest to 9 highest
 * @param notAfterSeconds latest start, in seconds since 2020-01-01T00:00:00Z; 0 = never expires
 * @param attemptsMax maximum number of attempts in one generation, 1 to 255
 * @param parameters name to value, ordered by name
 */
public record Spec(
    int version,
    int priority,
    long notAfterSeconds,
    int attemptsMax,
    SortedMap<String, String> parameters) {
  public static final int VERSION_MAX = 65_535;
  public static final int PRIORITY_DEFAULT = 4;
  public static final int ATTEMPTS_MAX = 255;

  public Spec {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  /** Returns the wall-clock deadline for starting the task. Call only if the task has an expiry. */
  public long expiresMillis() {
    return HybridTime.BASE_MILLIS + notAfterSeconds * 1_000;
  }

  /** Whether the task has a start deadline that has passed. */
  public boolean isExpired(long wallMillis) {
    return notAfterSeconds != 0 && wallMillis > expiresMillis();
  }

  /** Returns an initial spec with no expiry and a single attempt. */
  public static Spec of(Map<String, String> parameters) {
    return new Spec(1, PRIORITY_DEFAULT, 0, 1, new TreeMap<>(parameters));
  }
}
