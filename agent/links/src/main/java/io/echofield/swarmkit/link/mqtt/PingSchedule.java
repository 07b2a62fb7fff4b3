package io.echofield.swarmkit.link.mqtt;

import java.util.concurrent.TimeUnit;

/**
 * Decides when one connection of a metered or slow link needs a ping. Not thread-safe; times are
 * monotonic milliseconds.
 *
 * <p>Pings are needed for two reasons. The network drops a connection that is idle in both
 * directions; {@link IdleLimit} learns how soon. And the broker closes a connection on which it
 * receives nothing for 1.5 times the keep-alive.
 */
final class PingSchedule {
  /** A ping is sent this long before the keep-alive ends, or a tenth of it if that is less. */
  private static final long EARLY_MILLIS_MAX = 5_000;

  private final IdleLimit idleLimit;
  private final ConnectionActivity line;
  private final long unsentMillisMax;
  // Halved, so that subtracting from it cannot overflow.
  private long waitUntilMillis = Long.MIN_VALUE / 2;

  /**
   * @param keepAliveSeconds the one announced in CONNECT, or the broker's own
   */
  PingSchedule(IdleLimit idleLimit, ConnectionActivity line, int keepAliveSeconds) {
    this.idleLimit = idleLimit;
    this.line = line;
    long keepAliveMillis = TimeUnit.SECONDS.toMillis(keepAliveSeconds);
    this.unsentMillisMax = keepAliveMillis - Math.min(EARLY_MILLIS_MAX, keepAliveMillis / 10);
  }

  /** Returns the milliseconds until the next ping is due; 0 or less if it is due now. */
  long pingInMillis(long monoMillis) {
    learn(monoMillis);
    long idle = idleLimit.millis() - line.idleMillis(monoMillis);
    long unsent = unsentMillisMax - line.unsentMillis(monoMillis);
    return Math.max(Math.min(idle, unsent), waitUntilMillis - monoMillis);
  }

  /** Reports that the link sends a ping. Until its answer is due, no other one is needed. */
  void pinged(long monoMillis) {
    waitUntilMillis = monoMillis + idleLimit.answerMillisMax();
  }

  /** Records that the connection was lost unexpectedly. */
  void lost(long monoMillis) {
    learn(monoMillis);
    idleLimit.died(line.unprovenMillis(monoMillis), monoMillis);
  }

  private void learn(long monoMillis) {
    long survived = line.takeSurvivedMillis();
    if (survived > 0) {
      idleLimit.survived(survived, monoMillis);
    }
  }
}
