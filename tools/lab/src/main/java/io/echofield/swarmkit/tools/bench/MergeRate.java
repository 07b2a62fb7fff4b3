package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.HIGHER;
import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how fast entries of other nodes are merged in memory: our ledger, entry by entry,
 * compared with Yjs, update by update, and Automerge, which gets all changes at once.
 */
final class MergeRate implements Benchmark {
  static final Metric RATE = new Metric("merged", "entries/s", HIGHER);
  static final Metric BYTES = new Metric("carried", "bytes/entry", LOWER);
  static final String MERGE = "merge";
  static final String WITH_SIGNATURES = "with signatures";

  private static final BenchParameter TASKS =
      new BenchParameter("tasks", "number of tasks to create and run", 10_000, 1, 1_000_000);
  private static final BenchParameter WRITERS =
      new BenchParameter("writers", "number of nodes that create and run tasks", 8, 1, 64);

  private static final long SEED = 1;
  private static final int WARM_UPS = 5;

  @Override
  public String name() {
    return "merge-rate";
  }

  @Override
  public String description() {
    return "Rate of merging unsigned writes of several nodes in memory, each hashed with"
        + " SHA-256: our ledger and Yjs one by one, Automerge in one batch. Our rate with"
        + " signatures is shown separately.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(TASKS, WRITERS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws Exception {
    TaskLoad load = new TaskLoad(SEED, values.getInt(TASKS), values.getInt(WRITERS), true);
    Path workload = Baselines.writeWorkload(folder, "merge", load.steps());
    Baselines baselines =
        Baselines.start(
            BaselinePrograms.ofDistribution(System.getenv()),
            List.of(Baselines.YJS, Baselines.AUTOMERGE),
            MERGE,
            workload);
    List<Signer> unsigned = TaskLoad.fakeSigners(load.writers());
    List<Signer> keys = TaskLoad.keys(load.writers());
    List<Bytes> plain = encodeEntries(load, unsigned);
    List<Bytes> signed = encodeEntries(load, keys);
    List<Trial> trials = new ArrayList<>();
    trials.add(
        new Trial(
            MERGE, Trial.OURS, _ -> measureEchoField(plain, MergeRun.TRUSTING_VERIFIER, unsigned)));
    baselines
        .available()
        .forEach(
            (side, baseline) -> trials.add(new Trial(MERGE, side, _ -> measureBaseline(baseline))));
    trials.add(
        new Trial(
            WITH_SIGNATURES,
            Trial.OURS,
            _ -> measureEchoField(signed, new Ed25519Verifier(), keys)));
    return new Plan(
        WARM_UPS,
        trials,
        targets(baselines),
        baselines.versions(),
        baselines.missing(),
        baselines.helpers());
  }

  private static List<BenchTarget> targets(Baselines baselines) {
    List<BenchTarget> targets = new ArrayList<>();
    if (baselines.has(Baselines.YJS)) {
      targets.add(BenchTarget.relative(3, rate(Trial.OURS), rate(Baselines.YJS)));
    }
    if (baselines.has(Baselines.AUTOMERGE)) {
      targets.add(BenchTarget.relative(20, rate(Trial.OURS), rate(Baselines.AUTOMERGE)));
    }
    return targets;
  }

  private static Series rate(String side) {
    return new Series(MERGE, side, RATE);
  }

  private static List<Bytes> encodeEntries(TaskLoad load, List<Signer> signers) {
    return new TaskLoad.Writers(SampleEntries.CODEC, signers)
        .write(load.steps()).stream().map(Entry::canonical).toList();
  }

  private static List<Measurement> measureEchoField(
      List<Bytes> entries, Verifier verifier, List<Signer> members) {
    MergeRun run = new MergeRun(SampleEntries.HASH, SampleEntries.CODEC, verifier, members);
    long start = System.nanoTime();
    for (Bytes canonical : entries) {
      if (!run.merge(canonical)) {
        throw new IllegalStateException("duplicate entry in the workload");
      }
    }
    run.commit();
    long nanos = System.nanoTime() - start;
    run.requireSettled(entries.size());
    long bytes = entries.stream().mapToLong(Bytes::size).sum();
    return List.of(
        new Measurement(RATE, entries.size() * 1e9 / nanos),
        new Measurement(BYTES, (double) bytes / entries.size()));
  }

  private static List<Measurement> measureBaseline(BaselineProcess baseline) throws Exception {
    AnswerFields answer = baseline.run();
    double entries = answer.doubleValue("entries");
    return List.of(
        new Measurement(RATE, entries / answer.doubleValue("seconds")),
        new Measurement(BYTES, answer.doubleValue("bytes") / entries));
  }
}
