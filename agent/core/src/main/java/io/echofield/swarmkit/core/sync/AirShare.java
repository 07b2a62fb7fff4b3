package io.echofield.swarmkit.core.sync;

/**
 * A node's share of a radio channel on which a frame costs its time on the air, not its length.
 *
 * @param microsPerSecond time on the air that the node may use on average
 * @param peakMicrosPerSecond the airtime that all members together may use; at least the average
 */
public record AirShare(Cost cost, int microsPerSecond, int peakMicrosPerSecond) {
  /** Computes the airtime of frames. */
  public interface Cost {
    /** Returns the time on the air of a frame, with all that the radio adds, in microseconds. */
    int micros(int frameBytes);
  }

  /** Returns how long after the start of this frame the next one may start. */
  public long pauseMillis(int frameBytes) {
    return 1_000L * cost.micros(frameBytes) / peakMicrosPerSecond;
  }
}
