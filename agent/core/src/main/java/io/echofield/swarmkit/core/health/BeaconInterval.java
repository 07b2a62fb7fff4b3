package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.time.ClockStep;
import java.util.Collections;
import java.util.List;

/**
 * The intervals between a peer's messages, which determine when its silence is suspicious.
 *
 * @param wallMillis when the peer was last reachable
 * @param intervals intervals between its last messages, the newest first; 0 if there were fewer
 * @param radio whether the last message came by radio, where long silences are normal
 * @param announcedMillis the peer's announced maximum time until its next message; 0 if it
 *     announces none
 */
record BeaconInterval(long wallMillis, List<Long> intervals, boolean radio, long announcedMillis) {
  /** Minimum silence before a peer becomes suspect, which allows for busy machines. */
  static final long SILENCE_MILLIS_MIN = 60_000;

  /** Maximum silence of a peer, as a multiple of its normal beacon interval. */
  private static final long SILENT_INTERVALS_MAX = 6;

  /** Number of intervals kept. The median of three ignores one early beacon or one outage. */
  private static final int SAMPLE_COUNT = 3;

  private static final long INTERVAL_MILLIS_MAX = 600_000;

  BeaconInterval(long wallMillis, boolean radio, long announcedMillis) {
    this(wallMillis, Collections.nCopies(SAMPLE_COUNT, 0L), radio, announcedMillis);
  }

  /** Returns the intervals updated with a message received directly from the peer. */
  BeaconInterval next(long nowWallMillis, boolean byRadio, long nextAnnouncedMillis) {
    long pause = Math.min(Math.abs(nowWallMillis - wallMillis), INTERVAL_MILLIS_MAX);
    return pause == 0
        ? new BeaconInterval(wallMillis, intervals, radio, nextAnnouncedMillis)
        : new BeaconInterval(
            nowWallMillis,
            List.of(pause, intervals.get(0), intervals.get(1)),
            byRadio,
            nextAnnouncedMillis);
  }

  BeaconInterval adjustedFor(ClockStep step) {
    return new BeaconInterval(step.adjust(wallMillis), intervals, radio, announcedMillis);
  }

  /** Returns the longest silence after which the peer's next message may still be in transit. */
  long silenceTimeoutMillis() {
    return HealthBoard.silenceTimeoutMillis(announcedMillis);
  }

  /** Whether the peer's next message is overdue, even if the peer is not yet suspect. */
  boolean isOverdue(long quietMillis) {
    long pause = announcedMillis > 0 ? announcedMillis : Collections.max(intervals);
    return !radio && quietMillis > Math.max(SILENCE_MILLIS_MIN, pause);
  }

  /** Whether a silence of this length is longer than usual. */
  boolean isSuspiciousSilence(long quietMillis) {
    if (announcedMillis > 0) {
      return !radio && quietMillis > Math.max(SILENCE_MILLIS_MIN, silenceTimeoutMillis());
    }
    // With fewer than three intervals, use the longest instead of the median.
    int index = intervals.contains(0L) ? SAMPLE_COUNT - 1 : SAMPLE_COUNT / 2;
    long typical = intervals.stream().sorted().skip(index).findFirst().orElseThrow();
    return !radio && quietMillis > Math.max(SILENCE_MILLIS_MIN, SILENT_INTERVALS_MAX * typical);
  }
}
