package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import io.echofield.swarmkit.wire.BundleManifest;
import io.echofield.swarmkit.wire.BundleReader;
import io.echofield.swarmkit.wire.BundleWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the file size of one state with its history: our bundle, and what Automerge and Yjs
 * save. Ours is measured twice: as it is, and with signatures of zero bytes, since the baselines do
 * not sign.
 */
final class StateSize implements Benchmark {
  static final Metric SIZE = new Metric("size", "bytes", LOWER);
  static final String STATE = "state";
  static final String UNSIGNED = "state without signatures";

  /** Name of the task that the baseline programs run. */
  private static final String TASK = "size";

  private static final BenchParameter TASKS =
      new BenchParameter("tasks", "number of tasks to create and run", 10_000, 1, 1_000_000);
  private static final BenchParameter WRITERS =
      new BenchParameter("writers", "number of nodes that create and run tasks", 8, 1, 64);

  private static final long SEED = 1;

  @Override
  public String name() {
    return "state-size";
  }

  @Override
  public String description() {
    return "File size of tasks with their full history: our bundle with and without its"
        + " signatures, Automerge's save, Yjs's state as an update.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(TASKS, WRITERS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws Exception {
    TaskLoad load = new TaskLoad(SEED, values.getInt(TASKS), values.getInt(WRITERS), true);
    Baselines baselines =
        Baselines.start(
            BaselinePrograms.ofDistribution(System.getenv()),
            List.of(Baselines.AUTOMERGE, Baselines.YJS),
            TASK,
            Baselines.writeWorkload(folder, TASK, load.steps()));
    List<Trial> trials = new ArrayList<>();
    trials.add(bundleTrial(STATE, load, TaskLoad.keys(load.writers())));
    baselines
        .available()
        .forEach((side, baseline) ->
            trials.add(
                new Trial(
                    STATE,
                    side,
                    _ -> List.of(new Measurement(SIZE, baseline.run().doubleValue("bytes"))))));
    trials.add(bundleTrial(UNSIGNED, load, TaskLoad.fakeSigners(load.writers())));
    List<BenchTarget> targets = new ArrayList<>();
    if (baselines.has(Baselines.AUTOMERGE)) {
      Series automerge = new Series(STATE, Baselines.AUTOMERGE, SIZE);
      targets.add(BenchTarget.relative(1.2, new Series(STATE, Trial.OURS, SIZE), automerge));
      targets.add(BenchTarget.relative(1.2, new Series(UNSIGNED, Trial.OURS, SIZE), automerge));
    }
    return new Plan(
        0, trials, targets, baselines.versions(), baselines.missing(), baselines.helpers());
  }

  private static Trial bundleTrial(String workload, TaskLoad load, List<Signer> signers) {
    List<Entry> entries = new TaskLoad.Writers(SampleEntries.CODEC, signers).write(load.steps());
    return new Trial(
        workload,
        Trial.OURS,
        _ -> {
          byte[] bundle = bundle(entries, signers.getFirst());
          requireIntact(bundle, entries);
          return List.of(new Measurement(SIZE, bundle.length));
        });
  }

  static byte[] bundle(List<Entry> entries, Signer signer) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BundleManifest manifest = new BundleManifest(signer.author(), HybridTime.ZERO, entries.size());
    BundleWriter writer =
        new BundleWriter(out, SampleEntries.HASH, SampleEntries.SWARM, signer, manifest);
    for (Entry entry : entries) {
      writer.writeEntry(entry);
    }
    writer.end();
    return out.toByteArray();
  }

  /**
   * Checks that the bundle has exactly these entries.
   *
   * @throws IllegalStateException if the bundle is incomplete or has other entries
   */
  static void requireIntact(byte[] bundle, List<Entry> entries) throws IOException {
    List<Entry> read = new ArrayList<>();
    BundleReader.End end =
        new BundleReader(new ByteArrayInputStream(bundle), SampleEntries.SWARM, SampleEntries.CODEC)
            .read(new EntryCollector(read));
    if (!(end instanceof BundleReader.Intact) || !read.equals(entries)) {
      throw new IllegalStateException("the bundle differs from the entries written to it: " + end);
    }
  }

  private static final class EntryCollector implements BundleReader.Visitor {
    private final List<Entry> collected;

    EntryCollector(List<Entry> collected) {
      this.collected = collected;
    }

    @Override
    public void manifest(BundleManifest manifest) {
      // The manifest needs no check, because this process wrote it.
    }

    @Override
    public void proof(HeadSig proof) {
      throw new IllegalStateException("unexpected head signature in the bundle");
    }

    @Override
    public void entries(List<Entry> entries) {
      collected.addAll(entries);
    }
  }
}
