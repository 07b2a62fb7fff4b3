package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.service.PidFile.Holder;
import java.util.concurrent.TimeUnit;

/**
 * Detects PID reuse from timestamps: the service started before its pid file was written, whereas a
 * process that reuses the PID started afterwards.
 *
 * <p>A process's start time is relative to boot, but file timestamps use the wall clock. On a board
 * without a battery-backed clock, the wall clock jumps when the network comes up, so the two may
 * not be comparable.
 *
 * @param writtenMillis when the pid file was written, by the wall clock
 * @param writtenSinceBoot whether the file must have been written since boot
 * @param startMillis start time of the process since boot
 * @param nowMillis the current wall-clock time
 * @param bootMillis boot time according to the current wall clock
 * @param firstBootMillis boot time according to the wall clock when /proc was mounted
 */
record PidFileTimes(
    long writtenMillis,
    boolean writtenSinceBoot,
    long startMillis,
    long nowMillis,
    long bootMillis,
    long firstBootMillis) {
  /**
   * Tolerance for comparing timestamps. PIDs are reused after 32,768 processes at the earliest,
   * which takes longer than this.
   */
  private static final long TOLERANCE_MILLIS = TimeUnit.SECONDS.toMillis(10);

  /** Time after boot within which no PID is assumed to be reused. */
  private static final long NO_PID_REUSE_MILLIS = TimeUnit.MINUTES.toMillis(5);

  Holder identify() {
    boolean wasSetBack = writtenMillis > nowMillis + TOLERANCE_MILLIS;
    if (!wasSetBack && startedBeforeWrite(bootMillis)) {
      return Holder.SERVICE;
    }
    if (!wasSetBack && !startedBeforeWrite(Math.min(bootMillis, firstBootMillis))) {
      return Holder.OTHER;
    }
    return writtenSinceBoot && startMillis < NO_PID_REUSE_MILLIS ? Holder.SERVICE : Holder.UNKNOWN;
  }

  /** Whether the process started before the file was written, assuming the given boot time. */
  private boolean startedBeforeWrite(long machineStartMillis) {
    return machineStartMillis + startMillis <= writtenMillis + TOLERANCE_MILLIS;
  }
}
