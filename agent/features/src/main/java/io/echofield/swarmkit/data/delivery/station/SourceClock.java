package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.data.clock.MachineClocks;
import java.util.OptionalLong;

/**
 * A source's running time in milliseconds, summed over restarts. For {@code expect} alone, it also
 * takes from the wall clock how long the source was stopped. A <i>wake</i> begins with a start, or
 * at the end of a suspension. Not thread-safe.
 */
public final class SourceClock {
  // The pause between saves is a quarter of the wake so far, so a power cut loses at most a fifth.
  private static final int SAVE_DIVISOR = 4;
  private static final long SAVE_MILLIS_MIN = 5_000;
  private static final long SAVE_MILLIS_MAX = 600_000;

  /** How long a device has to produce data before the preceding stop counts as silence. */
  private static final long GRACE_MILLIS = 180_000;

  /** If a wake ends sooner but lasts this long, that stop counts from the next wake on. */
  private static final long WAKE_MILLIS_MIN = 30_000;

  private static final long SUSPENSION_MILLIS_MIN = 10_000;

  /** A larger step of the wall clock means that it is or was wrong. */
  private static final long STOP_MILLIS_MAX = 360 * 86_400_000L;

  private final MachineClocks machine;
  private final boolean countsStops;
  private final long monoOffsetMillis;

  // Since the latest data.
  private long producedMillis;
  private long stoppedMillis;

  /** The wall clock minus the running time. It has grown by any stop that is not yet counted. */
  private OptionalLong wallOffsetMillis;

  // Of this wake.
  private long wakeMillis;
  private long suspendedMillis;
  private long stoppedAtWakeMillis;
  private boolean hasProduced;
  private long nextSaveMillis;

  /**
   * What a source stores of its clock.
   *
   * @param producedMillis the running time of the latest data
   * @param wallMillis the wall clock, less any stop that is not yet counted; 0 if unknown
   * @param stoppedMillis how long the source has been stopped since the latest data
   */
  public record Times(long runMillis, long producedMillis, long wallMillis, long stoppedMillis) {}

  /** {@code countsStops} is whether the source has {@code expect}. */
  public SourceClock(MachineClocks machine, boolean countsStops, Times saved) {
    this.machine = machine;
    this.countsStops = countsStops;
    this.monoOffsetMillis = saved.runMillis() - machine.monoMillis();
    this.producedMillis = saved.producedMillis();
    this.stoppedMillis = saved.stoppedMillis();
    this.wallOffsetMillis = offsetOf(saved.wallMillis(), saved.runMillis());
    this.suspendedMillis = machine.suspendedMillis();
    beginWake();
  }

  private static OptionalLong offsetOf(long wallMillis, long runMillis) {
    return WallTime.isPlausible(wallMillis)
        ? OptionalLong.of(wallMillis - runMillis)
        : OptionalLong.empty();
  }

  private void beginWake() {
    wakeMillis = now();
    stoppedAtWakeMillis = stoppedMillis;
    hasProduced = false;
    nextSaveMillis = wakeMillis + SAVE_MILLIS_MIN;
  }

  /** Returns the running time. */
  public long now() {
    return machine.monoMillis() + monoOffsetMillis;
  }

  public long nextSaveMillis() {
    return nextSaveMillis;
  }

  /** Returns whether a save is due, and if so, schedules the next one. */
  public boolean pollSave() {
    long now = now();
    if (now < nextSaveMillis) {
      return false;
    }
    nextSaveMillis =
        now + Math.clamp((now - wakeMillis) / SAVE_DIVISOR, SAVE_MILLIS_MIN, SAVE_MILLIS_MAX);
    return true;
  }

  /** Returns the times to save, given the running time of the latest data. */
  public Times times(long produced) {
    update(produced);
    long now = now();
    return new Times(
        now,
        produced,
        wallOffsetMillis.isPresent() ? now + wallOffsetMillis.getAsLong() : 0,
        stoppedMillis);
  }

  /** Returns the time to compare with {@code expect}. Only new data makes it fall. */
  public long silentMillis(long produced) {
    update(produced);
    return now()
        - produced
        + (now() - wakeMillis < GRACE_MILLIS ? stoppedAtWakeMillis : stoppedMillis);
  }

  private void update(long produced) {
    // Read first, so that a suspension in between is not mistaken for a clock that was set.
    OptionalLong offset =
        countsStops ? offsetOf(machine.wallMillis(), now()) : OptionalLong.empty();
    long suspended = countsStops ? machine.suspendedMillis() : suspendedMillis;
    if (suspended - suspendedMillis >= SUSPENSION_MILLIS_MIN) {
      beginWake();
    }
    suspendedMillis = suspended;
    if (produced != producedMillis) {
      producedMillis = produced;
      stoppedMillis = 0;
      stoppedAtWakeMillis = 0;
      hasProduced = true;
    }
    if (hasProduced || wallOffsetMillis.isEmpty()) {
      // A clock that is set now reveals no stop since the latest data.
      wallOffsetMillis = offset;
    } else if (offset.isPresent() && now() - wakeMillis >= WAKE_MILLIS_MIN) {
      countStop(offset.getAsLong());
    }
  }

  /** A clock that is behind is ignored, because it may still be set. */
  private void countStop(long offset) {
    long step = offset - wallOffsetMillis.orElseThrow();
    if (Math.abs(step) > STOP_MILLIS_MAX) {
      wallOffsetMillis = OptionalLong.of(offset);
    } else if (step > 0) {
      wallOffsetMillis = OptionalLong.of(offset);
      stoppedMillis += step;
    }
  }
}
