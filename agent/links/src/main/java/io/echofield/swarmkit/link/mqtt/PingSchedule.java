package io.echofield.swarmkit.link.mqtt;

import java.util.concurrent.TimeUnit;

/**
 * Decides when one connection of a metered link or a slow line needs a ping. One thread; times are
 * monotonic milliseconds.
 *
 * <p>There are two reasons for one. The line forgets a connection on which nothing moves in either
 * direction; {@link IdleLimit} learns how soon. And the broker closes a connection on which it
 * receives nothing for 1.5 times the keep-alive.
 */
final class PingSchedule {
  /** A ping is sent this long before the keep-alive ends, or a tenth of it if that is less. */
  private static final long EARLY_MILLIS_MAX = 5_000;

  private final IdleLimit idleLimit;
  private final ConnectionActivity line;
  private final long unsentMillisMax;
  private long waitUntilMillis = Long.MIN_VALUE / 2; // so that differences do not overflow

  /**
   * @param keepAliveSeconds the one announced in CONNECT, or the broker's own
   */
  PingSchedule(IdleLimit idleLimit, ConnectionActivity line, int keepAliveSeconds) {
    this.idleLimit = idleLimit;
    this.line = line;
    long keepAliveMillis = TimeUnit.SECONDS.toMillis(keepAliveSeconds);
    this.unsentMillisMax = keepAliveMillis - Math.min(EARLY_MILLIS_MAX, keepAliveMillis / 10);
  }

  /** Returns in how many milliseconds to send a ping; 0 or less: now. */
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

  /** Reports that the connection ended, and not by the link's own will. */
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
