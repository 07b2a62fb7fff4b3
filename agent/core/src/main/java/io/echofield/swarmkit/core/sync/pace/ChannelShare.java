package io.echofield.swarmkit.core.sync.pace;

/**
 * Limits how much of a channel this node uses: a token bucket of bytes that fills at a steady rate.
 *
 * <p>Traffic in any period is at most the bucket size plus the refill during that period plus one
 * frame. A frame larger than the bucket waits until the bucket is full and leaves a debt. Not
 * thread-safe; times are monotonic milliseconds and never go back.
 */
public final class ChannelShare {
  private static final long MILLIS_PER_SECOND = 1_000;

  // The refill rate; 0 means unlimited.
  private long bytesPerSecond;
  private final long capacity;

  // The balance in thousandths of a byte, so that every millisecond adds to it. Negative after an
  // overdraft.
  private long balance;
  private long lastRefillMono;

  /**
   * Creates a full bucket.
   *
   * @param bytesPerSecond 1 to 2^31 - 1
   * @param burstBytes the capacity of the bucket, at least 1
   * @throws IllegalArgumentException if outside these ranges
   */
  public ChannelShare(int bytesPerSecond, int burstBytes, long nowMono) {
    this((long) bytesPerSecond, burstBytes * MILLIS_PER_SECOND, nowMono);
    if (bytesPerSecond < 1 || burstBytes < 1) {
      throw new IllegalArgumentException(
          "rate and burst must be at least 1 but were "
              + bytesPerSecond
              + " bytes per second and "
              + burstBytes
              + " bytes");
    }
  }

  private ChannelShare(long bytesPerSecond, long capacity, long nowMono) {
    this.bytesPerSecond = bytesPerSecond;
    this.capacity = capacity;
    this.balance = capacity;
    this.lastRefillMono = nowMono;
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
    refill(nowMono);
    long deficit = Math.min(bytes * MILLIS_PER_SECOND, capacity) - balance;
    return deficit <= 0 ? nowMono : nowMono + (deficit + bytesPerSecond - 1) / bytesPerSecond;
  }

  /** Charges a sent frame to the bucket, whose balance may become negative. */
  public void consume(int bytes, long nowMono) {
    if (bytesPerSecond > 0) {
      refill(nowMono);
      balance -= bytes * MILLIS_PER_SECOND;
    }
  }

  /** Changes the rate of a limited share from now on. */
  void setRate(int newBytesPerSecond, long nowMono) {
    if (bytesPerSecond > 0) {
      refill(nowMono);
      bytesPerSecond = Math.max(1, newBytesPerSecond);
    }
  }

  private void refill(long nowMono) {
    long millisToFull = (capacity - balance + bytesPerSecond - 1) / bytesPerSecond;
    long millis = Math.min(nowMono - lastRefillMono, millisToFull);
    balance = Math.min(capacity, balance + millis * bytesPerSecond);
    lastRefillMono = nowMono;
  }
}
