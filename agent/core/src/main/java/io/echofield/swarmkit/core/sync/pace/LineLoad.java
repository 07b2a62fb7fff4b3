package io.echofield.swarmkit.core.sync.pace;

/**
 * Estimates whether frames are sent faster than the slowest supported line carries them. The sender
 * of a feed cannot see the queues of its readers. Not thread-safe; times are monotonic
 * milliseconds.
 */
public final class LineLoad {
  /** How long digests, HEADs and head signatures are batched on a busy line. */
  public static final long REPORT_MILLIS = 30_000;

  private static final int BYTES_PER_SECOND = 150;

  /** Per-frame overhead of MQTT, TLS and TCP headers and acknowledgements. */
  private static final int OVERHEAD_BYTES = 200;

  /**
   * Estimated queue delay above which the line is busy. The frames of a single task stay below it.
   */
  private static final long QUEUE_MILLIS = 15_000;

  /**
   * Upper limit for the estimated queue delay. The line may be faster than assumed, so the estimate
   * must not outlast a burst by much.
   */
  private static final long QUEUE_MILLIS_MAX = 60_000;

  private long queueEmptyMono = Long.MIN_VALUE / 2;

  public void onSent(int frameBytes, long nowMono) {
    long millis = (frameBytes + OVERHEAD_BYTES) * 1_000L / BYTES_PER_SECOND;
    queueEmptyMono =
        Math.min(Math.max(queueEmptyMono, nowMono) + millis, nowMono + QUEUE_MILLIS_MAX);
  }

  /**
   * Returns until when to batch messages: the given time, or earlier if the line has room by then.
   */
  public long batchEndMono(long latestMono) {
    return Math.min(latestMono, queueEmptyMono - QUEUE_MILLIS);
  }
}
