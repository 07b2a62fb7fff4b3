package io.echofield.swarmkit.app.jobs;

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
  private static final String FAILED = "_check_failed";

  /** Maximum wait for a call's future to complete after its check has returned. */
  private static final long RETURN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final int NAME_CHARACTERS_MAX = 32 - FAILED.length();

  private final SortedMap<String, HealthCheck> checks;
  private final long patienceNanos;
  private final long limitNanos;
  private final TimedCalls calls = new TimedCalls("check");

  // Guarded by this.
  private final SortedMap<String, Look> newest = new TreeMap<>();
  private final Set<String> looking = new TreeSet<>();

  /** The result of one health check. {@code tookNanos} is 0 if the check failed. */
  private record Look(Findings findings, Optional<String> fault, long tookNanos) {}

  /**
   * Runs the checks of one node.
   *
   * @param patienceNanos how long a cycle waits for its checks
   * @param limitNanos the time after which a running check is treated as failed
   */
  HealthCycles(Map<String, HealthCheck> checks, long patienceNanos, long limitNanos) {
    this.checks = new TreeMap<>(checks);
    this.patienceNanos = patienceNanos;
    this.limitNanos = limitNanos;
  }

  /** Starts a cycle; {@code results} receives its result, then the result of each late check. */
  void start(Consumer<Function<Now, Event>> results) {
    calls.execute(() -> cycle(results));
  }

  void stop() {
    calls.stop(0);
  }

  private void cycle(Consumer<Function<Now, Event>> results) {
    long begun = System.nanoTime();
    long limit = begun + limitNanos;
    BlockingQueue<String> ended = new LinkedBlockingQueue<>();
    SortedMap<String, Future<Findings>> open = begin(limit, ended);
    try {
      long patience = begun + patienceNanos();
      SortedMap<String, Look> looks = new TreeMap<>();
      while (!open.isEmpty() && take(open, next(ended, patience), begun, looks)) {}
      report(looks, begun, false, results);
      while (!open.isEmpty()) {
        SortedMap<String, Look> late = new TreeMap<>();
        if (!take(open, next(ended, limit), begun, late)) {
          List.copyOf(open.keySet()).forEach(name -> take(open, Optional.of(name), begun, late));
        }
        report(late, begun, true, results);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The agent is stopping.
    }
  }

  /** Calls all checks except those that are still running from an earlier cycle. */
  private synchronized SortedMap<String, Future<Findings>> begin(
      long deadlineNanos, BlockingQueue<String> ended) {
    SortedMap<String, Future<Findings>> begun = new TreeMap<>();
    checks.forEach(
        (name, check) -> {
          if (looking.add(name)) {
            begun.put(name, begin(name, check, deadlineNanos, ended));
          }
        });
    return begun;
  }

  private Future<Findings> begin(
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

  private synchronized long patienceNanos() {
    long slowest = newest.values().stream().mapToLong(Look::tookNanos).max().orElse(0);
    return Math.min(limitNanos, Math.max(patienceNanos, 2 * slowest));
  }

  /**
   * Returns the name of the next check to finish, or empty if none finishes before the deadline.
   */
  private static Optional<String> next(BlockingQueue<String> ended, long untilNanos)
      throws InterruptedException {
    long left = Math.max(0, untilNanos - System.nanoTime());
    return Optional.ofNullable(ended.poll(left, TimeUnit.NANOSECONDS));
  }

  /** Stores the result of the named check. Returns false if {@code name} is empty. */
  private static boolean take(
      SortedMap<String, Future<Findings>> open,
      Optional<String> name,
      long begunNanos,
      SortedMap<String, Look> looks) {
    name.ifPresent(
        check ->
            Optional.ofNullable(open.remove(check))
                .ifPresent(call -> looks.put(check, look(check, call, begunNanos))));
    return name.isPresent();
  }

  private static Look look(String name, Future<Findings> call, long begunNanos) {
    try {
      Findings found = TimedCalls.await(call, System.nanoTime() + RETURN_NANOS);
      return new Look(found, Optional.empty(), System.nanoTime() - begunNanos);
    } catch (ExecutionException e) {
      String why = TimedCalls.describe(e.getCause());
      Reading failed = new Reading(failed(name), 1_000, HealthState.DEGRADED);
      SortedMap<String, String> reasons = new TreeMap<>(Map.of(failed.name(), why));
      return new Look(
          new Findings(List.of(failed), List.of(), reasons),
          Optional.of(new CheckFault(name, why).text()),
          0);
    }
  }

  /**
   * Returns the name of the reading that reports a failed check. A plugin may choose any check
   * name, but reading names are restricted.
   */
  private static String failed(String check) {
    String legal = check.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
    String name = Reading.isLegalName(legal) ? legal : "x" + legal;
    return name.substring(0, Math.min(NAME_CHARACTERS_MAX, name.length())) + FAILED;
  }

  /**
   * Reports results in the order of the checks, so that the core never sees an older state after a
   * newer one.
   */
  private synchronized void report(
      SortedMap<String, Look> looks,
      long begunNanos,
      boolean late,
      Consumer<Function<Now, Event>> results) {
    newest.putAll(looks);
    looking.removeAll(looks.keySet());
    Findings all = findings(newest.values());
    Findings fresh = findings(looks.values());
    List<String> faults =
        newest.values().stream().map(Look::fault).flatMap(Optional::stream).toList();
    boolean complete = looking.isEmpty();
    results.accept(
        now -> {
          long age = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
          long begunMono = now.monoMillis() - age;
          return new Event.CheckFinished(now, all, fresh, faults, late, begunMono, complete);
        });
  }

  private static Findings findings(Collection<Look> looks) {
    return looks.stream().map(Look::findings).reduce(Findings.of(List.of()), Findings::and);
  }
}
