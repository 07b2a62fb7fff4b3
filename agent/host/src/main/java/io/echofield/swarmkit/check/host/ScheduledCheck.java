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
 * <p>Checks that depend on this one call it too, from any thread. It runs once per cycle, which it
 * recognises by the common deadline.
 */
final class ScheduledCheck implements DetailedCheck {
  private final String name;
  private final HealthCheck check;
  private final long intervalNanos;
  private final long timeoutNanos;
  private final Optional<ScheduledCheck> after;
  private final Optional<QuietHours> pause;
  private final ReentrantLock looking = new ReentrantLock();

  // Guarded by lock.
  private Findings found = Findings.of(List.of());
  private Optional<CheckException> fault = Optional.empty();
  private boolean hasLooked;
  private long cycleDeadlineNanos;
  private long begunNanos;

  ScheduledCheck(NamedCheck named, long cycleMillis, Optional<ScheduledCheck> after) {
    this.name = named.name();
    this.check = named.subject().check(name);
    this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(named.intervalMillis().orElse(0));
    this.timeoutNanos =
        TimeUnit.MILLISECONDS.toNanos(
            named.timeoutMillis().orElse(named.subject().usualTimeoutMillis(cycleMillis)));
    this.after = after;
    this.pause = named.pause();
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    if (pause.isPresent() && pause.get().covers(LocalTime.now(ZoneId.systemDefault()))) {
      return waits("pause until " + pause.get().until());
    }
    try {
      long left = Math.max(0, deadlineNanos - System.nanoTime());
      if (!looking.tryLock(left, TimeUnit.NANOSECONDS)) {
        throw new CheckException("the previous run has not finished yet");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CheckException("was interrupted", e);
    }
    try {
      if (!hasLooked || !(deadlineNanos == cycleDeadlineNanos || isFresh())) {
        lookNow(deadlineNanos);
      }
      if (fault.isPresent()) {
        throw new CheckException(fault.get().getMessage(), fault.get());
      }
      return found;
    } finally {
      looking.unlock();
    }
  }

  /**
   * Whether the last result may be used again. A failure is checked in every cycle, because a rule
   * waits for several in a row before it acts.
   */
  private boolean isFresh() {
    return fault.isEmpty()
        && isWell(found)
        && !found.readings().isEmpty()
        && System.nanoTime() - begunNanos < intervalNanos;
  }

  private void lookNow(long deadlineNanos) {
    begunNanos = System.nanoTime();
    cycleDeadlineNanos = deadlineNanos;
    hasLooked = true;
    try {
      found = check.look(Math.min(deadlineNanos, begunNanos + timeoutNanos));
      fault = Optional.empty();
      if (!isWell(found) && after.isPresent() && after.get().isDown(deadlineNanos)) {
        found = waits("not judged while " + after.get().name + " is down");
      }
    } catch (CheckException e) {
      fault = Optional.of(e);
    }
  }

  private Findings waits(String reason) {
    return NamedFindings.detail(new Reading(name + "_waits", 1_000, HealthState.OK), reason);
  }

  private static boolean isWell(Findings findings) {
    return findings.readings().stream().allMatch(reading -> reading.state() == HealthState.OK);
  }

  /** Whether the check is down in this cycle, or waits for another one that is down. */
  private boolean isDown(long deadlineNanos) {
    try {
      Findings now = look(deadlineNanos);
      return Stream.concat(now.readings().stream(), now.details().stream())
          .anyMatch(reading -> is(reading, "_up", 0) || isAway(reading));
    } catch (CheckException e) {
      return false; // unknown, so the dependent check is evaluated on its own
    }
  }

  private boolean isAway(Reading detail) {
    return is(detail, "_waits", 1_000)
        || is(detail, "_stopped", 1_000)
        || is(detail, "_starting", 1_000);
  }

  private boolean is(Reading reading, String suffix, long milli) {
    return reading.name().equals(name + suffix) && reading.milli() == milli;
  }
}
