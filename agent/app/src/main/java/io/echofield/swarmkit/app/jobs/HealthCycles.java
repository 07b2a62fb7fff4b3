package io.echofield.swarmkit.app.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.check.CheckFault;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the health checks of a cycle in parallel.
 *
 * <p>A check that hangs delays nothing else: the cycle ends without it, the next one may begin, and
 * its result is reported when it returns. A cycle waits for a check that is known to be slow, since
 * a rule may need its readings together with others.
 */
final class HealthCycles {
  private static final String FAILED_SUFFIX = "_check_failed";

  /** Maximum wait for a call's future to complete after its check has returned. */
  private static final long COMPLETION_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final int NAME_CHARACTERS_MAX = 32 - FAILED_SUFFIX.length();

  private final SortedMap<String, HealthCheck> checks;
  private final long cycleWaitNanos;
  private final long timeoutNanos;
  private final TimedCalls calls = new TimedCalls("check");

  // Guarded by this.
  @GuardedBy("this")
  private final SortedMap<String, CheckResult> latestResultByCheck = new TreeMap<>();

  private final Set<String> runningChecks = new TreeSet<>();

  /** The result of one health check. {@code durationNanos} is 0 if the check failed. */
  private record CheckResult(Findings findings, Optional<String> error, long durationNanos) {}

  /**
   * Creates a runner for a node's health checks.
   *
   * @param cycleWaitNanos how long a cycle waits for its checks
   * @param timeoutNanos the time after which a running check is treated as failed
   */
  HealthCycles(Map<String, HealthCheck> checks, long cycleWaitNanos, long timeoutNanos) {
    this.checks = new TreeMap<>(checks);
    this.cycleWaitNanos = cycleWaitNanos;
    this.timeoutNanos = timeoutNanos;
  }

  /** Starts a cycle; {@code results} receives its result, then the result of each late check. */
  void start(Consumer<Function<Now, Event>> results) {
    calls.execute(() -> runCycle(results));
  }

  void stop() {
    calls.stop(0);
  }

  private void runCycle(Consumer<Function<Now, Event>> results) {
    long startNanos = System.nanoTime();
    long limit = startNanos + timeoutNanos;
    BlockingQueue<String> ended = new LinkedBlockingQueue<>();
    SortedMap<String, Future<Findings>> pending = launch(limit, ended);
    try {
      long waitDeadline = startNanos + adaptiveWaitNanos();
      SortedMap<String, CheckResult> resultByCheck = new TreeMap<>();
      while (!pending.isEmpty()
          && collectResult(
              pending, awaitNextCheck(ended, waitDeadline), startNanos, resultByCheck)) {}
      report(resultByCheck, startNanos, false, results);
      while (!pending.isEmpty()) {
        SortedMap<String, CheckResult> late = new TreeMap<>();
        if (!collectResult(pending, awaitNextCheck(ended, limit), startNanos, late)) {
          List.copyOf(pending.keySet())
              .forEach(name -> collectResult(pending, Optional.of(name), startNanos, late));
        }
        report(late, startNanos, true, results);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The agent is stopping.
    }
  }

  /** Calls all checks except those that are still running from an earlier cycle. */
  private synchronized SortedMap<String, Future<Findings>> launch(
      long deadlineNanos, BlockingQueue<String> ended) {
    SortedMap<String, Future<Findings>> callByCheck = new TreeMap<>();
    checks.forEach((name, check) -> {
      if (runningChecks.add(name)) {
        callByCheck.put(name, launch(name, check, deadlineNanos, ended));
      }
    });
    return callByCheck;
  }

  private Future<Findings> launch(
      String name, HealthCheck check, long deadlineNanos, BlockingQueue<String> ended) {
    Future<Findings> call =
        calls.start(
            name,
            () -> {
              try {
                return check.look(deadlineNanos);
              } finally {
                ended.add(name);
              }
            });
    if (call.isDone()) {
      // The check was not called, because it is still running from an earlier cycle.
      ended.add(name);
    }
    return call;
  }

  private synchronized long adaptiveWaitNanos() {
    long slowest =
        latestResultByCheck.values().stream().mapToLong(CheckResult::durationNanos).max().orElse(0);
    return Math.min(timeoutNanos, Math.max(cycleWaitNanos, 2 * slowest));
  }

  /**
   * Returns the name of the next check to finish, or empty if none finishes before the deadline.
   */
  private static Optional<String> awaitNextCheck(BlockingQueue<String> ended, long untilNanos)
      throws InterruptedException {
    long left = Math.max(0, untilNanos - System.nanoTime());
    return Optional.ofNullable(ended.poll(left, TimeUnit.NANOSECONDS));
  }

  /** Stores the result of the named check. Returns false if {@code name} is empty. */
  private static boolean collectResult(
      SortedMap<String, Future<Findings>> pending,
      Optional<String> name,
      long startNanos,
      SortedMap<String, CheckResult> resultByCheck) {
    name.ifPresent(check ->
        Optional.ofNullable(pending.remove(check))
            .ifPresent(call -> resultByCheck.put(check, awaitResult(check, call, startNanos))));
    return name.isPresent();
  }

  private static CheckResult awaitResult(String name, Future<Findings> call, long startNanos) {
    try {
      Findings found = TimedCalls.await(call, System.nanoTime() + COMPLETION_WAIT_NANOS);
      return new CheckResult(found, Optional.empty(), System.nanoTime() - startNanos);
    } catch (ExecutionException e) {
      String why = TimedCalls.describe(e.getCause());
      Reading failed = new Reading(failureReadingName(name), 1_000, HealthState.DEGRADED);
      SortedMap<String, String> reasons = new TreeMap<>(Map.of(failed.name(), why));
      return new CheckResult(
          new Findings(List.of(failed), List.of(), reasons),
          Optional.of(new CheckFault(name, why).text()),
          0);
    }
  }

  /**
   * Returns the name of the reading that reports a failed check. A plugin may choose any check
   * name, but reading names are restricted.
   */
  private static String failureReadingName(String check) {
    String legal = check.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
    String name = Reading.isLegalName(legal) ? legal : "x" + legal;
    return name.substring(0, Math.min(NAME_CHARACTERS_MAX, name.length())) + FAILED_SUFFIX;
  }

  /**
   * Reports results in the order of the checks, so that the core never sees an older state after a
   * newer one.
   */
  private synchronized void report(
      SortedMap<String, CheckResult> resultByCheck,
      long startNanos,
      boolean late,
      Consumer<Function<Now, Event>> results) {
    latestResultByCheck.putAll(resultByCheck);
    runningChecks.removeAll(resultByCheck.keySet());
    Findings all = findings(latestResultByCheck.values());
    Findings fresh = findings(resultByCheck.values());
    List<String> faults =
        latestResultByCheck.values().stream()
            .map(CheckResult::error)
            .flatMap(Optional::stream)
            .toList();
    boolean complete = runningChecks.isEmpty();
    results.accept(now -> {
      long age = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      long startMono = now.monoMillis() - age;
      return new Event.CheckFinished(now, all, fresh, faults, late, startMono, complete);
    });
  }

  private static Findings findings(Collection<CheckResult> resultByCheck) {
    return resultByCheck.stream()
        .map(CheckResult::findings)
        .reduce(Findings.of(List.of()), Findings::and);
  }
}
