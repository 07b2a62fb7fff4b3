package io.echofield.swarmkit.tools.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** Runs a randomised simulation for many seeds in parallel. */
public final class ScenarioCampaign {
  /** Maximum number of failures reported in detail; further ones are only counted. */
  static final int REPORTED_MAX = 20;

  private ScenarioCampaign() {}

  /**
   * The result of one seed.
   *
   * @param actions the number of events that this kind of simulation counts, such as alerts or
   *     tasks
   * @param violations forbidden events, one line each
   */
  public record Result(long seed, int nodes, int actions, List<String> violations) {
    public Result {
      violations = List.copyOf(violations);
    }
  }

  /**
   * The result of all seeds.
   *
   * @param actions the sum over all seeds
   * @param failures the first {@value #REPORTED_MAX} results with a violation
   */
  public record Summary(long schedules, long actions, long failed, List<Result> failures) {
    public Summary {
      failures = List.copyOf(failures);
    }
  }

  /**
   * Runs the seeds from {@code first} to {@code last}, both included.
   *
   * @param simulation runs one seed
   * @param parallelism threads, 1 or more
   */
  public static Summary run(
      LongFunction<Result> simulation,
      long first,
      long last,
      int parallelism,
      SeedRunner.Listener listener)
      throws InterruptedException {
    AtomicLong next = new AtomicLong(first);
    Callable<Summary> worker =
        () -> {
          long schedules = 0;
          long actions = 0;
          List<Result> failures = new ArrayList<>();
          for (long seed = next.getAndIncrement(); seed <= last; seed = next.getAndIncrement()) {
            Result result = simulation.apply(seed);
            schedules++;
            actions += result.actions();
            if (!result.violations().isEmpty()) {
              failures.add(result);
            }
            listener.onSeedFinished(seed, result.violations().isEmpty());
          }
          return new Summary(schedules, actions, failures.size(), failures);
        };
    ExecutorService workers = Executors.newFixedThreadPool(parallelism);
    try {
      List<Future<Summary>> parts = new ArrayList<>();
      for (int i = 0; i < parallelism; i++) {
        parts.add(workers.submit(worker));
      }
      return sum(parts);
    } finally {
      workers.shutdownNow();
    }
  }

  private static Summary sum(List<Future<Summary>> parts) throws InterruptedException {
    long schedules = 0;
    long actions = 0;
    List<Result> failures = new ArrayList<>();
    for (Future<Summary> part : parts) {
      try {
        schedules += part.get().schedules();
        actions += part.get().actions();
        failures.addAll(part.get().failures());
      } catch (ExecutionException e) {
        throw new IllegalStateException("a schedule failed", e.getCause());
      }
    }
    failures.sort((one, other) -> Long.compare(one.seed(), other.seed()));
    List<Result> reported = failures.subList(0, Math.min(REPORTED_MAX, failures.size()));
    return new Summary(schedules, actions, failures.size(), reported);
  }
}
