package io.echofield.swarmkit.link;

/**
 * How much of a radio channel this node has used. Counts the node's frames without the headers that
 * the radio adds.
 *
 * @param bitsPerSecond capacity of the channel
 * @param budgetBytesPerSecond average rate that this node plans not to exceed
 * @param lastHourBytes sent in the last hour, or since the start if that is shorter
 * @param allBytes sent since the start
 */
public record Airtime(
    int bitsPerSecond, int budgetBytesPerSecond, long lastHourBytes, long allBytes) {
  private static final double BITS = 8;
  private static final double PER_CENT = 100;
  private static final long HOUR_SECONDS = 3_600;

  /** Returns the airtime needed to send this many bytes, in seconds. */
  public double seconds(long bytes) {
    return bytes * BITS / bitsPerSecond;
  }

  /** Returns the share of the channel that this node may use. */
  public double budgetPercent() {
    return PER_CENT * BITS * budgetBytesPerSecond / bitsPerSecond;
  }

  /**
   * Returns how much of the hourly budget the last hour used. A burst may briefly take it above
   * 100.
   */
  public double usedPercent() {
    return PER_CENT * lastHourBytes / (budgetBytesPerSecond * HOUR_SECONDS);
  }
}
