package io.echofield.swarmkit.machine.service;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Detects a restart loop: a unit that keeps failing while systemd restarts it each time.
 *
 * <p>Such a unit is always {@code active} or {@code activating}, and systemd's restart counter
 * includes old failures. So this class keeps timestamped samples of the counter.
 */
final class UnitRestarts {
  /** Window in which failures count towards a restart loop. */
  private static final long FAILURE_WINDOW_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * Window in which restarts count for a unit that has not been shown to work. Some units exit only
   * after many minutes.
   */
  private static final long SUSPECT_WINDOW_NANOS = TimeUnit.HOURS.toNanos(1);

  /** Number of restarts within a window that indicates a restart loop. */
  static final int LOOP_RESTARTS = 3;

  /** The last time at which the restart counter had this value. */
  private record Sample(long nanos, int restarts) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  /** Why the last run failed; empty if no check happened between two runs. */
  @GuardedBy("this")
  private String failureReason = "";

  /** Whether the last observed run succeeded, in which case the restarts may be intended. */
  @GuardedBy("this")
  private boolean lastRunSucceeded;

  /**
   * Records a sample of the unit's state.
   *
   * @return the reason if the unit keeps failing
   */
  synchronized Optional<String> observe(UnitReport unit, long nowNanos) {
    int restarts = unit.restarts();
    if (!samples.isEmpty() && samples.getLast().restarts() > restarts) {
      // The counter was reset by a manual start.
      samples.clear();
      failureReason = "";
    }
    if (!samples.isEmpty() && samples.getLast().restarts() == restarts) {
      samples.removeLast();
    }
    samples.addLast(new Sample(nowNanos, restarts));
    while (nowNanos - samples.getFirst().nanos() > SUSPECT_WINDOW_NANOS) {
      samples.removeFirst();
    }
    if (unit.value("SubState").startsWith("auto-restart")) {
      lastRunSucceeded = unit.isSuccessful();
      failureReason = lastRunSucceeded ? "" : unit.failureReason();
    }
    return lastRunSucceeded ? Optional.empty() : loopWithin(FAILURE_WINDOW_NANOS, nowNanos);
  }

  /**
   * Describes the unit's restarts in the last hour, however its runs ended; empty if there are too
   * few to suggest a loop.
   */
  synchronized Optional<String> suspectedLoop(long nowNanos) {
    return loopWithin(SUSPECT_WINDOW_NANOS, nowNanos);
  }

  @GuardedBy("this")
  private Optional<String> loopWithin(long spanNanos, long nowNanos) {
    Optional<Sample> first =
        samples.stream().filter(count -> nowNanos - count.nanos() <= spanNanos).findFirst();
    int recent = first.map(count -> samples.getLast().restarts() - count.restarts()).orElse(0);
    if (recent < LOOP_RESTARTS) {
      return Optional.empty();
    }
    long sinceNanos = nowNanos - first.orElseThrow().nanos();
    String span = Spans.approximate(TimeUnit.NANOSECONDS.toMillis(sinceNanos));
    return Optional.of(
        "restarted " + recent + " times in " + span + Texts.afterColon(failureReason));
  }
}
