package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.tools.bench.FrameLog.Kind;
import io.echofield.swarmkit.tools.bench.FrameLog.SentFrame;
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
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures all bytes that two nodes exchange after a partition, from the moment the link is up
 * until they have converged. One of them got status writes meanwhile.
 *
 * <p>A field change is one status write: a task that is now RUNNING, with its author's head
 * signature over all of them. The health document does not count, because it is for people. A
 * baseline changes a status and its time, and synchronises as its documentation describes: Yjs and
 * Loro with a version and a difference in each direction, Automerge with the messages of its sync
 * protocol.
 */
final class PartitionSync implements Benchmark {
  /** Total size of all frames. */
  static final Metric BYTES = new Metric("all", "bytes", LOWER);

  /** Total size of all frames except beacons, whose timing does not depend on changes. */
  static final Metric WITHOUT_BEACONS = new Metric("without beacons", "bytes", LOWER);

  static final Metric ENTRIES_BYTES = new Metric("entries", "bytes", LOWER);
  static final Metric TIME = new Metric("time", "s", LOWER);

  private static final List<String> BASELINES =
      List.of(Baselines.YJS, Baselines.LORO, Baselines.AUTOMERGE);

  /** Name of the task that the baseline programs run. */
  private static final String TASK = "sync";

  /** The number of changed fields, and the goal as a multiple of the best of Yjs and Loro. */
  private record Size(int changes, double goal) {
    String workload() {
      return changes + " changed";
    }
  }

  private static final List<Size> SIZES =
      List.of(new Size(10, 1.5), new Size(100, 1.1), new Size(1_000, 1.0));

  private static final Set<Kind> BEACONS = EnumSet.of(Kind.BEACON, Kind.DIGEST, Kind.STATUS);

  private static final int WRITERS = 8;
  private static final double MILLIS_PER_SECOND = 1_000;

  private static final BenchParameter TASKS =
      new BenchParameter("tasks", "number of tasks on both nodes", 10_000, 10_000, 1_000_000);

  @Override
  public String name() {
    return "partition-sync";
  }

  @Override
  public String description() {
    return "Bytes that two nodes exchange to converge after one changed task states during a"
        + " partition. Baseline figures exclude framing and MACs.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(TASKS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws Exception {
    int tasks = values.getInt(TASKS);
    Baselines baselines = startBaselines(tasks, folder);
    AtomicLong seed = new AtomicLong();
    List<BenchTarget> targets = new ArrayList<>();
    List<Trial> trials = new ArrayList<>();
    for (Size size : SIZES) {
      Series ours = new Series(size.workload(), Trial.OURS, BYTES);
      if (baselines.has(Baselines.YJS, Baselines.LORO)) {
        targets.add(
            BenchTarget.relative(
                size.goal(),
                ours,
                new Series(size.workload(), Baselines.YJS, BYTES),
                new Series(size.workload(), Baselines.LORO, BYTES)));
      }
      trials.add(
          new Trial(
              size.workload(),
              Trial.OURS,
              _ -> run(seed.incrementAndGet(), tasks, size.changes())));
      baselines
          .available()
          .forEach((side, baseline) ->
              trials.add(new Trial(size.workload(), side, _ -> measureBaseline(baseline, size))));
    }
    return new Plan(
        0, trials, targets, baselines.versions(), baselines.missing(), baselines.helpers());
  }

  private static Baselines startBaselines(int tasks, Path folder)
      throws IOException, InterruptedException {
    TaskLoad load = new TaskLoad(1, tasks, WRITERS, false);
    List<Path> files =
        new ArrayList<>(List.of(Baselines.writeWorkload(folder, "tasks", load.steps())));
    for (Size size : SIZES) {
      files.add(
          Baselines.writeWorkload(folder, size.workload(), load.startSteps(0, size.changes())));
    }
    return Baselines.start(
        BaselinePrograms.ofDistribution(System.getenv()),
        BASELINES,
        TASK,
        files.toArray(Path[]::new));
  }

  /** Returns a baseline's result for one size. Its program always runs all sizes. */
  private static List<Measurement> measureBaseline(BaselineProcess baseline, Size size)
      throws IOException {
    AnswerFields answer =
        baseline.run().docs("rounds").stream()
            .filter(round -> round.number("changes") == size.changes())
            .findFirst()
            .orElseThrow();
    return List.of(new Measurement(BYTES, answer.doubleValue("bytes")));
  }

  static List<Measurement> run(long seed, int tasks, int changes) {
    SyncPair pair = new SyncPair(seed, SyncPair.LAN);
    List<Signer> members = pair.addOfflineMembers(WRITERS);
    TaskLoad load = new TaskLoad(seed, tasks, WRITERS, false);
    TaskLoad.Writers writers = new TaskLoad.Writers(pair.codec(), members);
    pair.startWith(writers.write(load.steps()));
    List<Entry> newEntries = writers.write(load.startSteps(0, changes));
    pair.cutAndWrite(newEntries, members.getFirst());
    pair.log.clear();
    pair.completeNode.heal(pair.cell);
    long millis = pair.runUntil(() -> pair.swarm.converged());
    pair.printIfEnabled();
    List<SentFrame> all = pair.log.all();
    List<SentFrame> entries = pair.log.ofKinds(FrameLog.PAYLOAD);
    return List.of(
        new Measurement(BYTES, FrameLog.bytes(all)),
        new Measurement(
            WITHOUT_BEACONS,
            FrameLog.bytes(pair.log.filter(frame -> !BEACONS.contains(frame.kind())))),
        new Measurement(ENTRIES_BYTES, FrameLog.bytes(entries)),
        new Measurement(TIME, millis / MILLIS_PER_SECOND));
  }
}
