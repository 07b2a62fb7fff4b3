package io.echofield.swarmkit.tools.sim;

import com.google.common.base.Throwables;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.tools.sim.air.AirUse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Runs one scenario per seed, several at a time; each simulation stays on one thread. */
public final class SeedRunner {
  /** Only this many failures are shortened; of others only the first violation is reported. */
  static final int SHRUNK_MAX = 2;

  /** Limit of runs to shorten one failure. */
  static final int SHRINK_RUNS_MAX = 300;

  private final SimRun runner;
  private final LongFunction<Scenario> scenarios;
  private final int shrunkMax;
  private final AtomicInteger shrinkCount = new AtomicInteger();

  /** Called after each seed, on any thread. */
  public interface Listener {
    void onSeedFinished(long seed, boolean passed);
  }

  /**
   * A seed whose run violated an invariant; {@code shortest}: the shortest scenario found that
   * fails in the same way.
   */
  public record Failure(long seed, List<Violation> violations, Optional<Scenario> shortest) {
    public Failure {
      violations = List.copyOf(violations);
    }
  }

  /** The result of all seeds; {@code air}: the worst figures of their Meshtastic channels. */
  public record Summary(
      long schedules,
      long statements,
      long frames,
      long bytes,
      long virtualMillis,
      long nanos,
      List<Failure> failures,
      Optional<AirUse> air) {
    public Summary {
      failures = List.copyOf(failures);
    }

    /** Returns the seed to look at: the first that failed, or the last one if none did. */
    public long seedToReport(long last) {
      return failures.isEmpty() ? last : failures.getFirst().seed();
    }

    /** Describes which seed {@link #seedToReport} returns. */
    public String describeReportedSeed() {
      if (schedules == 1) {
        return "The only seed";
      } else if (failures.isEmpty()) {
        return "The last of " + schedules + " seeds, none of which failed";
      }
      return "The first seed that failed; " + failures.size() + " of " + schedules + " did";
    }

    public double perSecond() {
      return schedules * 1e9 / Math.max(1, nanos);
    }
  }

  public SeedRunner(SimRun runner, LongFunction<Scenario> scenarios) {
    this(runner, scenarios, SHRUNK_MAX);
  }

  /** Creates a runner that shortens this many failures, which takes minutes each. */
  public SeedRunner(SimRun runner, LongFunction<Scenario> scenarios, int shrunkMax) {
    this.runner = runner;
    this.scenarios = scenarios;
    this.shrunkMax = shrunkMax;
  }

  private record SeedResult(long seed, SimRun.Result result, Optional<Scenario> shortest) {}

  /**
   * Runs the seeds from {@code first} to {@code last}, both included; of a seed that passed it
   * keeps only a few sums.
   *
   * @param parallelism threads, 1 or more
   */
  public Summary run(long first, long last, int parallelism, Listener listener)
      throws InterruptedException {
    Totals totals = new Totals();
    AtomicLong next = new AtomicLong();
    long count = Math.addExact(Math.subtractExact(last, first), 1);
    Callable<Void> worker =
        () -> {
          for (long i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
            totals.add(runSeed(first + i, listener));
          }
          return null;
        };
    ExecutorService executor = Executors.newFixedThreadPool(parallelism);
    try {
      for (Future<Void> ended : executor.invokeAll(Collections.nCopies(parallelism, worker))) {
        get(ended);
      }
      return totals.summary();
    } finally {
      executor.shutdownNow();
    }
  }

  private SeedResult runSeed(long seed, Listener listener) {
    Scenario scenario = scenarios.apply(seed);
    SimRun.Result result = runner.run(scenario);
    // Report the seed first, because shortening a failure takes minutes.
    listener.onSeedFinished(seed, result.passed());
    Optional<Scenario> shortest = Optional.empty();
    if (!result.passed()) {
      String invariant = result.violations().getFirst().invariant();
      // Do not shrink a failed expect statement, because it depends on every line of its scenario.
      if (!invariant.equals(Expectations.EXPECTED) && shrinkCount.getAndIncrement() < shrunkMax) {
        shortest = Optional.of(new Shrinker(runner, SHRINK_RUNS_MAX).shrink(scenario, invariant));
      }
    }

    return new SeedResult(seed, result, shortest);
  }

  /** Accumulates the results of all seeds. Thread-safe. */
  private static final class Totals {
    private final long startNanos = System.nanoTime();

    @GuardedBy("this")
    private final List<Failure> failures = new ArrayList<>();

    @GuardedBy("this")
    private long schedules;

    @GuardedBy("this")
    private long statements;

    @GuardedBy("this")
    private long frames;

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private long virtualMillis;

    @GuardedBy("this")
    private Optional<AirUse> air = Optional.empty();

    synchronized void add(SeedResult seedResult) {
      SimRun.Result result = seedResult.result();
      schedules++;
      statements += result.statements();
      frames += result.frames();
      bytes += result.bytes();
      virtualMillis += result.virtualMillis();
      air = Stream.concat(air.stream(), result.air().stream()).reduce(AirUse::worst);
      if (!result.passed()) {
        failures.add(new Failure(seedResult.seed(), result.violations(), seedResult.shortest()));
      }
    }

    /** Returns the totals, with the failures sorted by seed. */
    synchronized Summary summary() {
      failures.sort(Comparator.comparingLong(Failure::seed));
      long nanos = System.nanoTime() - startNanos;
      return new Summary(schedules, statements, frames, bytes, virtualMillis, nanos, failures, air);
    }
  }

  private static void get(Future<Void> future) throws InterruptedException {
    try {
      future.get();
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw new IllegalStateException(e.getCause());
    }
  }
}
