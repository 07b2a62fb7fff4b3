package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.sync.SlowLine;

/**
 * Chooses how many bytes one call carries, so that it takes a second or two on any network. Not
 * thread-safe.
 */
final class CallSizer {
  /** Maximum size of a request body: half of what nginx accepts by default. */
  static final int BYTES_MAX = 512 * 1024;

  static final int BYTES_MIN = 1_024;
  private static final int INITIAL_BYTES = 64 * 1024;
  private static final long FAST_MILLIS = 1_000;
  private static final long SLOW_MILLIS = 4_000;

  private int bytes = INITIAL_BYTES;
  private int ceiling = BYTES_MAX;

  int bytes() {
    return bytes;
  }

  /** Adjusts the request size based on the duration of a completed call. */
  void recordDuration(int callBytes, long millis) {
    if (millis > SLOW_MILLIS) {
      halve();
    } else if (millis < FAST_MILLIS && callBytes > bytes / 2) {
      bytes = Math.min(ceiling, bytes * 2);
    }
  }

  /** Reduces the call size for a slow link. */
  void startSmall() {
    bytes = Math.min(bytes, SlowLine.FRAME_BYTES);
  }

  /** Halves the call size after a slow or timed-out call. */
  void halve() {
    bytes = Math.max(BYTES_MIN, bytes / 2);
  }

  /** Lowers the size limit after a proxy rejected a request as too large. */
  void onTooLarge(int callBytes) {
    ceiling = Math.max(BYTES_MIN, callBytes / 2);
    bytes = Math.min(bytes, ceiling);
  }
}
