package io.echofield.swarmkit.link;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.stream.LongStream;

/**
 * Sums amounts over the last hour, with a resolution of one minute. Thread-safe; the given times
 * must not decrease.
 */
final class HourlySum {
  private static final int MINUTES = 60;
  private static final long MINUTE_MILLIS = 60_000;

  private final long[] sums = new long[MINUTES];

  @GuardedBy("this")
  private long minute = Long.MIN_VALUE / 2;

  synchronized void add(long amount, long monoMillis) {
    advanceTo(monoMillis);
    sums[bucketOf(minute)] += amount;
  }

  synchronized long sum(long monoMillis) {
    advanceTo(monoMillis);
    return LongStream.of(sums).sum();
  }

  @GuardedBy("this")
  private void advanceTo(long monoMillis) {
    long now = Math.floorDiv(monoMillis, MINUTE_MILLIS);
    for (long passed = Math.max(minute + 1, now - MINUTES + 1); passed <= now; passed++) {
      sums[bucketOf(passed)] = 0;
    }
    minute = now;
  }

  private static int bucketOf(long minute) {
    return (int) Math.floorMod(minute, (long) MINUTES);
  }
}
