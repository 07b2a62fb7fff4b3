package io.echofield.swarmkit.core.sync;

/**
 * A node's share of a radio channel, measured in airtime rather than bytes.
 *
 * @param microsPerSecond time on the air that the node may use on average
 * @param peakMicrosPerSecond the airtime that all members together may use; at least the average
 */
public record AirShare(Cost cost, int microsPerSecond, int peakMicrosPerSecond) {
  /** Computes the airtime of frames. */
  public interface Cost {
    /** Returns a frame's airtime in microseconds, including the radio's overhead. */
    int micros(int frameBytes);
  }

  /** Returns how long after the start of this frame the next one may start. */
  public long pauseMillis(int frameBytes) {
    return 1_000L * cost.micros(frameBytes) / peakMicrosPerSecond;
  }
}
