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
  /**
   * Maximum margin between a ping and the keep-alive deadline. The margin is also capped at a tenth
   * of the keep-alive.
   */
  private static final long MARGIN_MILLIS_MAX = 5_000;

  private final IdleLimit idleLimit;
  private final ConnectionActivity activity;
  private final long sendGapMillisMax;
  // Halved, so that subtracting from it cannot overflow.
  private long waitUntilMillis = Long.MIN_VALUE / 2;

  /**
   * @param keepAliveSeconds the keep-alive sent in CONNECT, or the broker's override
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

  /** Records that a ping was sent, and suppresses further pings until its response is due. */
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
