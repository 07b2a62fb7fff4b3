package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.machine.Daemons;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The results of health checks that ran once in this process, without an agent.
 *
 * @param errorByCheck the error of each failed check, by check name
 */
public record ChecksOnce(Findings findings, SortedMap<String, String> errorByCheck) {
  /** Extra wait for a check that ends exactly at the deadline. */
  private static final long GRACE_NANOS = 500_000_000;

  /** Runs all checks at the same time, each on its own thread, as an agent does. */
  public static ChecksOnce run(SortedMap<String, HealthCheck> checks, int timeoutMillis) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    ExecutorService threads = Executors.newCachedThreadPool(Daemons.threadFactory("check"));
    SortedMap<String, Future<Findings>> running = new TreeMap<>();
    checks.forEach((name, check) -> running.put(name, threads.submit(() -> check.look(deadline))));
    Findings findings = Findings.of(List.of());
    SortedMap<String, String> errorByCheck = new TreeMap<>();
    for (Map.Entry<String, Future<Findings>> entry : running.entrySet()) {
      try {
        long left = Math.max(0, deadline + GRACE_NANOS - System.nanoTime());
        findings = findings.and(entry.getValue().get(left, TimeUnit.NANOSECONDS));
      } catch (ExecutionException e) {
        errorByCheck.put(entry.getKey(), String.valueOf(e.getCause().getMessage()));
      } catch (TimeoutException e) {
        errorByCheck.put(entry.getKey(), "timed out");
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        errorByCheck.put(entry.getKey(), "was interrupted");
      }
    }
    threads.shutdownNow();
    return new ChecksOnce(findings, errorByCheck);
  }
}
