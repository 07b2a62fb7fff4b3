package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Runs a named check as the configuration defines it: how often, for how long, and after which
 * other check.
 *
 * <p>Dependent checks also call this check, from any thread. It still runs only once per cycle:
 * calls with the same deadline share the result.
 */
final class ScheduledCheck implements DetailedCheck {
  private final String name;
  private final HealthCheck check;
  private final long intervalNanos;
  private final long timeoutNanos;
  private final Optional<ScheduledCheck> dependency;
  private final Optional<QuietHours> pause;
  private final ReentrantLock lock = new ReentrantLock();

  // Guarded by lock.
  private Findings lastFindings = Findings.of(List.of());
  private Optional<CheckException> lastFailure = Optional.empty();
  private boolean hasRun;
  private long cycleDeadlineNanos;
  private long lastStartNanos;

  ScheduledCheck(NamedCheck definition, long cycleMillis, Optional<ScheduledCheck> dependency) {
    this(definition, definition.subject().check(definition.name()), cycleMillis, dependency);
  }

  ScheduledCheck(
      NamedCheck definition,
      HealthCheck check,
      long cycleMillis,
      Optional<ScheduledCheck> dependency) {
    this.name = definition.name();
    this.check = check;
    this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(definition.intervalMillis().orElse(0));
    this.timeoutNanos =
        TimeUnit.MILLISECONDS.toNanos(
            definition
                .timeoutMillis()
                .orElse(definition.subject().usualTimeoutMillis(cycleMillis)));
    this.dependency = dependency;
    this.pause = definition.pause();
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    if (pause.isPresent() && pause.get().covers(LocalTime.now(ZoneId.systemDefault()))) {
      return waitingFindings("pause until " + pause.get().until());
    }
    try {
      long left = Math.max(0, deadlineNanos - System.nanoTime());
      if (!lock.tryLock(left, TimeUnit.NANOSECONDS)) {
        throw new CheckException("the previous run has not finished yet");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CheckException("was interrupted", e);
    }
    try {
      if (!hasRun || !(deadlineNanos == cycleDeadlineNanos || isFresh())) {
        runNow(deadlineNanos);
      }
      if (lastFailure.isPresent()) {
        throw new CheckException(lastFailure.get().getMessage(), lastFailure.get());
      }
      return lastFindings;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Whether the cached result is still usable. A failing check reruns in every cycle, because rules
   * act only after several consecutive failures.
   */
  private boolean isFresh() {
    return lastFailure.isEmpty()
        && isHealthy(lastFindings)
        && !lastFindings.readings().isEmpty()
        && System.nanoTime() - lastStartNanos < intervalNanos;
  }

  private void runNow(long deadlineNanos) {
    lastStartNanos = System.nanoTime();
    cycleDeadlineNanos = deadlineNanos;
    hasRun = true;
    try {
      lastFindings = check.look(Math.min(deadlineNanos, lastStartNanos + timeoutNanos));
      lastFailure = Optional.empty();
      if (!isHealthy(lastFindings)
          && dependency.isPresent()
          && dependency.get().isDown(deadlineNanos)) {
        lastFindings = waitingFindings("not evaluated while " + dependency.get().name + " is down");
      }
    } catch (CheckException e) {
      lastFailure = Optional.of(e);
    }
  }

  private Findings waitingFindings(String reason) {
    return NamedFindings.detail(new Reading(name + "_waits", 1_000, HealthState.OK), reason);
  }

  private static boolean isHealthy(Findings findings) {
    return findings.readings().stream().allMatch(reading -> reading.state() == HealthState.OK);
  }

  /** Whether this check or its prerequisite is down in this cycle. */
  private boolean isDown(long deadlineNanos) {
    try {
      Findings now = look(deadlineNanos);
      return Stream.concat(now.readings().stream(), now.details().stream())
          .anyMatch(reading -> matches(reading, "_up", 0) || isUnavailable(reading));
    } catch (CheckException e) {
      return false; // The state is unknown, so do not suppress the dependent check.
    }
  }

  private boolean isUnavailable(Reading detail) {
    return matches(detail, "_waits", 1_000)
        || matches(detail, "_stopped", 1_000)
        || matches(detail, "_starting", 1_000);
  }

  private boolean matches(Reading reading, String suffix, long milli) {
    return reading.name().equals(name + suffix) && reading.milli() == milli;
  }
}
