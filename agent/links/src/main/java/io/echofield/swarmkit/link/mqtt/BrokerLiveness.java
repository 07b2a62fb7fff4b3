package io.echofield.swarmkit.link.mqtt;

/**
 * Decides whether a broker still answers. One that hangs, or is behind a dead network, sends
 * nothing at all, while a slow one sends something. Thread-safe; times are monotonic milliseconds.
 *
 * <p>Paho itself detects a dead broker only at the ping after the unanswered one: 20 to 30 s after
 * the last answer, with a keep-alive of 10 s.
 */
final class BrokerLiveness {
  /** Assumed minimum throughput, that of a 9,600 bit/s link. */
  private static final int BYTES_PER_MILLI = 1;

  /**
   * Factor between the slowest answer so far and the timeout: on a link that lost packets, one
   * answer took a quarter of the longest wait.
   */
  private static final int SLOWEST_FACTOR = 4;

  /**
   * Maximum waiting time that one check may add. A longer gap means that the node itself was
   * stalled and could not receive.
   */
  private static final long CHECK_GAP_MILLIS_MAX = 2_000;

  private boolean awaitingResponse;
  private long lastCheckMillis;
  private long waitedMillis;
  private long slowestMillis;

  BrokerLiveness(long monoMillis) {
    this.lastCheckMillis = monoMillis;
  }

  /** Returns the keep-alive that gives this timeout on a link that answers quickly. */
  static long keepAliveMillis(long timeoutMillis) {
    return timeoutMillis * 5 / 4;
  }

  /** Reports that the link sent something that any broker answers immediately. */
  synchronized void onRequest() {
    awaitingResponse = true;
  }

  /** Reports that the broker sent something. */
  synchronized void onReceive() {
    slowestMillis = Math.max(slowestMillis, waitedMillis);
    waitedMillis = 0;
    awaitingResponse = false;
  }

  /**
   * Whether the broker has not answered for so long that the link should try another one. Must be
   * called at least every second.
   *
   * @param bytesInFlight size of the publishes without an answer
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
