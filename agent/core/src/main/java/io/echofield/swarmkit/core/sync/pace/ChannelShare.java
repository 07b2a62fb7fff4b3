package io.echofield.swarmkit.core.sync.pace;

/**
 * Limits how much of a channel this node uses: a token bucket of bytes that fills at a steady rate.
 *
 * <p>In any period the limit is the bucket's size, what the rate adds in that period, and one
 * frame. A frame larger than the bucket waits until the bucket is full and leaves a debt. Not
 * thread-safe; times are monotonic milliseconds and never go back.
 */
public final class ChannelShare {
  private static final long MILLIS_A_SECOND = 1_000;

  // The refill rate; 0 means unlimited.
  private long bytesPerSecond;
  private final long burst;

  // The balance in thousandths of a byte, so that every millisecond adds to it. Negative after an
  // overdraft.
  private long left;
  private long leftMono;

  /**
   * Creates a full bucket.
   *
   * @param bytesPerSecond 1 to 2^31 - 1
   * @param burstBytes the capacity of the bucket, at least 1
   * @throws IllegalArgumentException if outside these ranges
   */
  public ChannelShare(int bytesPerSecond, int burstBytes, long nowMono) {
    this((long) bytesPerSecond, burstBytes * MILLIS_A_SECOND, nowMono);
    if (bytesPerSecond < 1 || burstBytes < 1) {
      throw new IllegalArgumentException(
          "rate and burst must be at least 1 but were "
              + bytesPerSecond
              + " bytes per second and "
              + burstBytes
              + " bytes");
    }
  }

  private ChannelShare(long bytesPerSecond, long burst, long nowMono) {
    this.bytesPerSecond = bytesPerSecond;
    this.burst = burst;
    this.left = burst;
    this.leftMono = nowMono;
  }

  /** Returns a share without a limit. */
  public static ChannelShare unlimited() {
    return new ChannelShare(0L, 0, 0);
  }

  /**
   * Returns the earliest time, {@code nowMono} or later, at which the next frame of the given size
   * may be sent.
   */
  public long whenAllowed(int bytes, long nowMono) {
    if (bytesPerSecond == 0) {
      return nowMono;
    }
    fill(nowMono);
    long lacking = Math.min(bytes * MILLIS_A_SECOND, burst) - left;
    return lacking <= 0 ? nowMono : nowMono + (lacking + bytesPerSecond - 1) / bytesPerSecond;
  }

  /** Charges a sent frame to the bucket, whose balance may become negative. */
  public void take(int bytes, long nowMono) {
    if (bytesPerSecond > 0) {
      fill(nowMono);
      left -= bytes * MILLIS_A_SECOND;
    }
  }

  /** Changes the rate of a limited share from now on. */
  void fillAt(int newBytesPerSecond, long nowMono) {
    if (bytesPerSecond > 0) {
      fill(nowMono);
      bytesPerSecond = Math.max(1, newBytesPerSecond);
    }
  }

  private void fill(long nowMono) {
    long millisToFull = (burst - left + bytesPerSecond - 1) / bytesPerSecond;
    long millis = Math.min(nowMono - leftMono, millisToFull);
    left = Math.min(burst, left + millis * bytesPerSecond);
    leftMono = nowMono;
  }
}
