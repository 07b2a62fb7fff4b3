package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * Detects an unresponsive broker. A hung or unreachable broker sends nothing at all, whereas a slow
 * broker still sends some data. Thread-safe; times are monotonic milliseconds.
 *
 * <p>Paho itself detects a dead broker only when the next ping is due: 20 to 30 s after the last
 * answer, with a keep-alive of 10 s.
 */
final class BrokerLiveness {
  /** Assumed minimum throughput, that of a 9,600 bit/s link. */
  private static final int BYTES_PER_MILLI = 1;

  /**
   * The timeout as a multiple of the slowest response so far. On a lossy link, the longest observed
   * wait was four times a measured response time.
   */
  private static final int SLOWEST_FACTOR = 4;

  /**
   * Maximum waiting time that one check may add. A longer gap means that the node itself was
   * stalled and could not receive.
   */
  private static final long CHECK_GAP_MILLIS_MAX = 2_000;

  @GuardedBy("this")
  private boolean awaitingResponse;

  @GuardedBy("this")
  private long lastCheckMillis;

  @GuardedBy("this")
  private long waitedMillis;

  @GuardedBy("this")
  private long slowestMillis;

  BrokerLiveness(long monoMillis) {
    this.lastCheckMillis = monoMillis;
  }

  /** Returns the keep-alive interval that results in the given timeout on a fast link. */
  static long keepAliveMillis(long timeoutMillis) {
    return timeoutMillis * 5 / 4;
  }

  /** Records that the link sent a request that expects an immediate response. */
  synchronized void onRequest() {
    awaitingResponse = true;
  }

  /** Records that data arrived from the broker. */
  synchronized void onReceive() {
    slowestMillis = Math.max(slowestMillis, waitedMillis);
    waitedMillis = 0;
    awaitingResponse = false;
  }

  /**
   * Whether the broker has not answered for so long that the link should try another one. Must be
   * called at least every second.
   *
   * @param bytesInFlight total size of the unacknowledged publishes
   * @param keepAliveMillis the timeout is 0.8 times this, and up to twice this on slow links
   */
  synchronized boolean isUnresponsive(long bytesInFlight, long keepAliveMillis, long monoMillis) {
    long passed = Math.min(monoMillis - lastCheckMillis, CHECK_GAP_MILLIS_MAX);
    lastCheckMillis = monoMillis;
    waitedMillis = awaitingResponse || bytesInFlight > 0 ? waitedMillis + passed : 0;
    long timeout =
        Math.max(keepAliveMillis * 4 / 5, slowestMillis * SLOWEST_FACTOR)
            + bytesInFlight / BYTES_PER_MILLI;
    return waitedMillis >= Math.min(timeout, 2 * keepAliveMillis);
  }
}
