package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Recognises a unit that fails again and again while systemd restarts it each time.
 *
 * <p>Its state is {@code active} or {@code activating} all the time, and systemd's own counter also
 * contains the failures of last year. So this class remembers how far the counter was, and when.
 */
final class UnitRestarts {
  /** Older failures do not show that a unit fails now. */
  private static final long FAILURES_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** The same for restarts of a unit that does not prove its work: some end after many minutes. */
  private static final long UNPROVEN_NANOS = TimeUnit.HOURS.toNanos(1);

  /** As many restarts in this time are no accident. */
  static final int LOOP_RESTARTS = 3;

  /** When the counter was last seen at this number, the lowest first. */
  private record Count(long nanos, int restarts) {}

  private final Deque<Count> counts = new ArrayDeque<>();

  /** Why it failed; empty if no look fell between two runs. */
  private String fault = "";

  /** Whether a run ended as it should: then it may be restarted as intended, for its next turn. */
  private boolean isWell;

  /**
   * Notes a report.
   *
   * @return the reason if the unit keeps failing
   */
  synchronized Optional<String> seen(UnitReport unit, long nowNanos) {
    int restarts = unit.restarts();
    if (!counts.isEmpty() && counts.getLast().restarts() > restarts) {
      // Somebody started it anew.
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
   * Returns how often the unit was restarted, however its runs ended; empty if that is no sign of a
   * fault even if it does not prove that it works.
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
    String span = Spans.about(TimeUnit.NANOSECONDS.toMillis(sinceNanos));
    return Optional.of("restarted " + recent + " times in " + span + Texts.afterColon(fault));
  }
}
