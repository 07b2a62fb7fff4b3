package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.service.PidFile.Holder;
import java.util.concurrent.TimeUnit;

/**
 * Distinguishes a service's process from a later one with the same number: the service started
 * before its number was written to the file, the other one after that.
 *
 * <p>The kernel counts a process's start from its own, but a file has the time of the wall clock. A
 * board without a battery-backed clock sets it forward by days when it finds a network, and then
 * the order may be unknown.
 *
 * @param writtenMillis when the pid file was written, by the wall clock
 * @param isOfThisBoot whether the file cannot be older than the machine's start
 * @param startMillis of the process, since the machine's start
 * @param nowMillis the wall clock
 * @param bootMillis the machine's start by the wall clock as it is set now
 * @param firstBootMillis the same by the clock as it was set when /proc was mounted
 */
record PidFileTimes(
    long writtenMillis,
    boolean isOfThisBoot,
    long startMillis,
    long nowMillis,
    long bootMillis,
    long firstBootMillis) {
  /** Numbers are reused after 32,768 processes at the earliest, which takes longer than this. */
  private static final long TOLERANCE_MILLIS = TimeUnit.SECONDS.toMillis(10);

  /** No number is reused within this time after the machine's start. */
  private static final long FIRST_NUMBERS_MILLIS = TimeUnit.MINUTES.toMillis(5);

  Holder holder() {
    boolean wasSetBack = writtenMillis > nowMillis + TOLERANCE_MILLIS;
    if (!wasSetBack && isBefore(bootMillis)) {
      return Holder.SERVICE;
    }
    if (!wasSetBack && !isBefore(Math.min(bootMillis, firstBootMillis))) {
      return Holder.OTHER;
    }
    return isOfThisBoot && startMillis < FIRST_NUMBERS_MILLIS ? Holder.SERVICE : Holder.UNKNOWN;
  }

  /**
   * Whether the process started before the file was written, assuming this start of the machine.
   */
  private boolean isBefore(long machineStartMillis) {
    return machineStartMillis + startMillis <= writtenMillis + TOLERANCE_MILLIS;
  }
}
