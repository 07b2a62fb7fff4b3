package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.time.Backoff;
import java.util.random.RandomGenerator;

/** Computes the backoff before an action that did not help is retried. */
final class RetryBackoff {
  /** After more failures in a row than this, the next attempt waits for an hour or longer. */
  static final int QUICK_RETRIES = 2;

  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private RetryBackoff() {}

  /**
   * Returns 1 min, 2 min, then 1 h, 2 h, 4 h ... up to a day, each up to a fifth longer or shorter.
   */
  static long delayMillis(int failures, RandomGenerator random) {
    long pause =
        failures <= QUICK_RETRIES
            ? Backoff.delayMillis(failures, MINUTE, HOUR)
            : Backoff.delayMillis(failures - QUICK_RETRIES, HOUR, DAY);
    return pause - pause / 5 + random.nextLong(2 * pause / 5 + 1);
  }
}
