package io.echofield.swarmkit.machine.service;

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
  private static final long FAILURES_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * Window in which restarts count for a unit that has not been shown to work. Some units exit only
   * after many minutes.
   */
  private static final long UNPROVEN_NANOS = TimeUnit.HOURS.toNanos(1);

  /** Number of restarts within a window that indicates a restart loop. */
  static final int LOOP_RESTARTS = 3;

  /** The last time at which the restart counter had this value. */
  private record Count(long nanos, int restarts) {}

  private final Deque<Count> counts = new ArrayDeque<>();

  /** Why the last run failed; empty if no check happened between two runs. */
  private String fault = "";

  /** Whether the last observed run succeeded, in which case the restarts may be intended. */
  private boolean isWell;

  /**
   * Records a sample of the unit's state.
   *
   * @return the reason if the unit keeps failing
   */
  synchronized Optional<String> seen(UnitReport unit, long nowNanos) {
    int restarts = unit.restarts();
    if (!counts.isEmpty() && counts.getLast().restarts() > restarts) {
      // The counter was reset by a manual start.
      counts.clear();
      fault = "";
    }
    if (!counts.isEmpty() && counts.getLast().restarts() == restarts) {
      counts.removeLast();
    }
    counts.addLast(new Count(nowNanos, restarts));
    while (nowNanos - counts.getFirst().nanos() > UNPROVEN_NANOS) {
      counts.removeFirst();
    }
    if (unit.value("SubState").startsWith("auto-restart")) {
      isWell = unit.isWell();
      fault = isWell ? "" : unit.fault();
    }
    return isWell ? Optional.empty() : within(FAILURES_NANOS, nowNanos);
  }

  /**
   * Describes the unit's restarts in the last hour, however its runs ended; empty if there are too
   * few to suggest a loop.
   */
  synchronized Optional<String> unproven(long nowNanos) {
    return within(UNPROVEN_NANOS, nowNanos);
  }

  private Optional<String> within(long spanNanos, long nowNanos) {
    Optional<Count> first =
        counts.stream().filter(count -> nowNanos - count.nanos() <= spanNanos).findFirst();
    int recent = first.map(count -> counts.getLast().restarts() - count.restarts()).orElse(0);
    if (recent < LOOP_RESTARTS) {
      return Optional.empty();
    }
    long sinceNanos = nowNanos - first.orElseThrow().nanos();
    String span = Spans.approximate(TimeUnit.NANOSECONDS.toMillis(sinceNanos));
    return Optional.of("restarted " + recent + " times in " + span + Texts.afterColon(fault));
  }
}
