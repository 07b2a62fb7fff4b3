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
  private static final long MARGIN_MILLIS_MAX = 5_000;

  private final IdleLimit idleLimit;
  private final ConnectionActivity activity;
  private final long sendGapMillisMax;
  // Halved, so that subtracting from it cannot overflow.
  private long waitUntilMillis = Long.MIN_VALUE / 2;

  /**
   * @param keepAliveSeconds the one announced in CONNECT, or the broker's own
   */
  PingSchedule(IdleLimit idleLimit, ConnectionActivity activity, int keepAliveSeconds) {
    this.idleLimit = idleLimit;
    this.activity = activity;
    long keepAliveMillis = TimeUnit.SECONDS.toMillis(keepAliveSeconds);
    this.sendGapMillisMax = keepAliveMillis - Math.min(MARGIN_MILLIS_MAX, keepAliveMillis / 10);
  }

  /** Returns the milliseconds until the next ping is due; 0 or less if it is due now. */
  long millisUntilPing(long monoMillis) {
    updateIdleLimit(monoMillis);
    long idle = idleLimit.millis() - activity.idleMillis(monoMillis);
    long unsent = sendGapMillisMax - activity.millisSinceLastSend(monoMillis);
    return Math.max(Math.min(idle, unsent), waitUntilMillis - monoMillis);
  }

  /** Reports that the link sends a ping. Until its answer is due, no other one is needed. */
  void onPingSent(long monoMillis) {
    waitUntilMillis = monoMillis + idleLimit.answerMillisMax();
  }

  /** Records that the connection was lost unexpectedly. */
  void onConnectionLost(long monoMillis) {
    updateIdleLimit(monoMillis);
    idleLimit.recordFailure(activity.unconfirmedIdleMillis(monoMillis), monoMillis);
  }

  private void updateIdleLimit(long monoMillis) {
    long survived = activity.takeSurvivedMillis();
    if (survived > 0) {
      idleLimit.recordSuccess(survived, monoMillis);
    }
  }
}
