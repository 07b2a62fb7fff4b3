package io.echofield.swarmkit.tools.it.campaign;

import io.echofield.swarmkit.testing.IdleTimeout;
import io.echofield.swarmkit.testing.Sizes;
import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * Waits for a condition.
 *
 * @param alone whether one seed runs at a time. Several are never idle together, so their waits
 *     count only the pauses between their questions to the agents
 */
record Patience(boolean alone) {
  private static final Duration WAIT_MAX =
      Duration.ofSeconds(Sizes.of("operator.patience", 60, 120));
  private static final long PAUSE_MILLIS = 200;
  private static final int BRIEF_PAUSES = 8;

  /** Returns whether the condition came true. */
  boolean until(Callable<Boolean> condition) throws Exception {
    IdleTimeout idle = new IdleTimeout(WAIT_MAX);
    for (long pausedMillis = 0; !condition.call(); pausedMillis += PAUSE_MILLIS) {
      if (alone ? idle.hasExpired() : pausedMillis > WAIT_MAX.toMillis()) {
        return false;
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    return true;
  }

  /** Gives something a moment to happen. No check may rely on it. */
  void briefly(Callable<Boolean> condition) throws Exception {
    for (int pauses = 0; pauses < BRIEF_PAUSES && !condition.call(); pauses++) {
      Thread.sleep(PAUSE_MILLIS);
    }
  }
}
