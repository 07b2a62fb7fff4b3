package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.data.clock.MachineClocks;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Dates the oldest data that is not packed yet. A growing file's own date does not show that, and a
 * source's running time leaves out the nights in which it was switched off. Not thread-safe.
 */
final class BacklogClock {
  private static final long STEP_MILLIS_MIN = 10_000;

  private final MachineClocks machine;
  private final LongSupplier runningMillis;
  private final FileIndex index;

  // Each is the wall clock minus the running time.
  private long backlogOffsetMillis;
  private long presentOffsetMillis;

  /** The running time of the latest start, suspension or step of the wall clock. */
  private long stepMillis;

  /** {@code savedOffsetMillis} is an earlier result of {@link #offsetMillis}, or 0. */
  BacklogClock(
      MachineClocks machine, LongSupplier runningMillis, FileIndex index, long savedOffsetMillis) {
    this.machine = machine;
    this.runningMillis = runningMillis;
    this.index = index;
    this.backlogOffsetMillis = savedOffsetMillis;
    this.stepMillis = runningMillis.getAsLong();
    this.presentOffsetMillis = machine.wallMillis() - stepMillis;
  }

  /** Returns the wall clock minus the running time, from when the backlog began or earlier. */
  long offsetMillis() {
    long now = runningMillis.getAsLong();
    long offset = machine.wallMillis() - now;
    if (Math.abs(offset - presentOffsetMillis) >= STEP_MILLIS_MIN) {
      presentOffsetMillis = offset;
      stepMillis = now;
    }
    if (backlogOffsetMillis == 0 || index.tally().oldestMillis(now) >= stepMillis) {
      backlogOffsetMillis = offset;
    }
    return backlogOffsetMillis;
  }

  /** Returns a time in seconds since 1970 before which no waiting data was written. */
  OptionalLong earliestSeconds() {
    long sinceMillis = index.tally().oldestMillis(runningMillis.getAsLong()) + offsetMillis();
    OptionalLong modified = index.tally().earliestModified();
    return index.tally().hasGrownWaiting()
            && modified.isPresent()
            && WallTime.isPlausible(sinceMillis)
        ? OptionalLong.of(Math.min(modified.getAsLong(), sinceMillis / 1_000))
        : modified;
  }
}
