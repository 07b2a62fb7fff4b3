package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.LinkQuality;
import io.echofield.swarmkit.tools.bench.FrameLog.Kind;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures how many frames, besides the payload, two nodes need to converge over a bad radio after
 * one of them lost its newest status writes.
 *
 * <p>The payload is the number of frames that the missing entries need on a lossless link; a
 * repeated entry counts as overhead. STATUS messages do not count: they come on their own timer,
 * whether or not nodes reconcile.
 */
final class RadioFrames implements Benchmark {
  static final Metric OVERHEAD = new Metric("beside payload", "frames", LOWER);
  static final Metric RECONCILIATION = new Metric("digests and questions", "frames", LOWER);
  static final Metric PAYLOAD = new Metric("payload", "frames", LOWER);
  static final Metric TIME = new Metric("time", "s", LOWER);

  private static final int FRAME_BYTES = 200;

  /**
   * Rate limit of the radio link. A 15 % share of 1 kbit/s would be 19; a higher rate only shortens
   * the run.
   */
  private static final int BYTES_PER_SECOND = 60;

  /** Link quality with 10 % end-to-end loss; a frame crosses two virtual links. */
  private static final LinkQuality LOSSY = new LinkQuality(1 - Math.sqrt(0.9), 0, 100, 500);

  private static final int WRITERS = 8;

  /** Status writes of one log in a frame of 200 bytes. */
  private static final int ENTRIES_PER_FRAME = 5;

  private static final double MILLIS_PER_SECOND = 1_000;

  private static final BenchParameter TASKS =
      new BenchParameter("tasks", "number of tasks on both nodes", 10_000, 100, 1_000_000);

  /** Number of restores to average over, each with different frame losses. */
  private static final BenchParameter REPEATS =
      new BenchParameter("repeats", "number of restores to average over", 10, 1, 1_000);

  @Override
  public String name() {
    return "radio-frames";
  }

  @Override
  public String description() {
    return "Overhead in 200-byte frames, at 10 % frame loss, for a node to recover the"
        + " newest 10 or 100 status writes.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(TASKS, REPEATS);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int tasks = values.getInt(TASKS);
    int repeats = values.getInt(REPEATS);
    AtomicLong seed = new AtomicLong();
    List<BenchTarget> targets =
        List.of(
            BenchTarget.absolute(8, new Series(workload(10), Trial.OURS, OVERHEAD)),
            BenchTarget.absolute(25, new Series(workload(100), Trial.OURS, OVERHEAD)));
    List<Trial> trials = new ArrayList<>();
    for (int lost : List.of(10, 100)) {
      trials.add(
          new Trial(
              workload(lost), Trial.OURS, _ -> run(seed.incrementAndGet(), tasks, lost, repeats)));
    }
    return new Plan(0, trials, targets, Map.of());
  }

  static String workload(int lost) {
    return lost + " lost";
  }

  /** Returns means over all repetitions. */
  static List<Measurement> run(long seed, int tasks, int lost, int repeats) {
    SyncPair pair = new SyncPair(seed, LinkLimits.radio(FRAME_BYTES, BYTES_PER_SECOND));
    TaskLoad load = new TaskLoad(seed, tasks, WRITERS, false);
    TaskLoad.Writers writers = new TaskLoad.Writers(pair.codec(), TaskLoad.fakeSigners(WRITERS));
    pair.startWith(writers.write(load.steps()));
    List<Entry> newEntries = writers.write(load.startSteps(0, lost));
    double payload = Math.ceil((double) lost / ENTRIES_PER_FRAME);
    double frames = 0;
    double entries = 0;
    double millis = 0;
    for (int i = 0; i < repeats; i++) {
      pair.cell.quality = LinkQuality.GOOD;
      if (i == 0) {
        pair.restoreWithout(newEntries);
      } else {
        pair.restoreAgain();
      }
      pair.cell.quality = LOSSY;
      millis += pair.runUntil(pair::haveSameLiveSet);
      pair.printIfEnabled();
      frames += pair.log.filter(frame -> frame.kind() != Kind.STATUS).size();
      entries += pair.log.ofKinds(FrameLog.PAYLOAD).size();
    }
    return List.of(
        new Measurement(OVERHEAD, frames / repeats - payload),
        new Measurement(RECONCILIATION, (frames - entries) / repeats),
        new Measurement(PAYLOAD, payload),
        new Measurement(TIME, millis / repeats / MILLIS_PER_SECOND));
  }
}
