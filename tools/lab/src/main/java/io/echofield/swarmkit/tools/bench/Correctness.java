package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/** Counts lost updates: with our ledger, and with the simpler methods that it replaces. */
final class Correctness implements Benchmark {
  static final Metric LOST = new Metric("lost", "runs", LOWER);
  static final Metric STALE = new Metric("stale", "shown tasks", LOWER);

  static final String LOST_DONE = "lost DONE";
  static final String LOST_AFTER_RESTORE = "lost after restore";
  static final String STALE_AFTER_HEAL = "stale after bridge heal";

  static final String NEWEST_WINS = "newest write wins";
  static final String VERSION_VECTORS = "origin and counter";
  static final String RETAINED_MAP = "retained map";

  private static final BenchParameter RUNS =
      new BenchParameter("runs", "number of random schedules per round", 2_000, 1, 1_000_000);
  private static final BenchParameter TASKS =
      new BenchParameter("tasks", "tasks on the two bridged brokers", 50, 2, 10_000);

  @Override
  public String name() {
    return "correctness";
  }

  @Override
  public String description() {
    return "Number of random schedules that lose a DONE status or a write made after a"
        + " restore, and number of stale tasks on two bridged brokers after a partition.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(RUNS, TASKS);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int runs = values.getInt(RUNS);
    int tasks = values.getInt(TASKS);
    List<Trial> trials = new ArrayList<>();
    trials.add(
        lossTrial(
            LOST_DONE,
            Trial.OURS,
            runs,
            seed -> DoneSchedule.losesDone(new TaskLedgerReplica(), seed)));
    trials.add(
        lossTrial(
            LOST_DONE,
            NEWEST_WINS,
            runs,
            seed -> DoneSchedule.losesDone(new NewestWriteWins(), seed)));
    trials.add(
        lossTrial(
            LOST_AFTER_RESTORE,
            Trial.OURS,
            runs,
            seed -> RestoreSchedule.losesWrite(new HashLedgerReplica(), seed)));
    trials.add(
        lossTrial(
            LOST_AFTER_RESTORE,
            VERSION_VECTORS,
            runs,
            seed -> RestoreSchedule.losesWrite(new VersionVectorReplica(), seed)));
    List<BenchTarget> targets = new ArrayList<>();
    targets.add(BenchTarget.absolute(0, new Series(LOST_DONE, Trial.OURS, LOST)));
    targets.add(BenchTarget.absolute(0, new Series(LOST_AFTER_RESTORE, Trial.OURS, LOST)));
    Map<String, String> missing = new LinkedHashMap<>();
    if (FieldBroker.hasMosquitto()) {
      trials.add(
          new Trial(
              STALE_AFTER_HEAL,
              Trial.OURS,
              where -> List.of(new Measurement(STALE, BridgeHeal.staleInLedgers(where, tasks)))));
      trials.add(
          new Trial(
              STALE_AFTER_HEAL,
              RETAINED_MAP,
              where -> List.of(new Measurement(STALE, BridgeHeal.staleInMap(where, tasks)))));
      targets.add(BenchTarget.absolute(0, new Series(STALE_AFTER_HEAL, Trial.OURS, STALE)));
    } else {
      missing.put(
          STALE_AFTER_HEAL, "mosquitto is not installed; on Debian: apt-get install mosquitto");
    }
    return new Plan(0, trials, targets, Map.of(), missing, List.of());
  }

  /**
   * Returns a trial that counts the schedules that lose data. Every side uses the same seeds in
   * each round.
   */
  private static Trial lossTrial(String workload, String side, int runs, LongPredicate loses) {
    AtomicLong seed = new AtomicLong();
    return new Trial(
        workload,
        side,
        _ -> {
          long lost = 0;
          for (int run = 0; run < runs; run++) {
            lost += loses.test(seed.getAndIncrement()) ? 1 : 0;
          }
          return List.of(new Measurement(LOST, lost));
        });
  }
}
