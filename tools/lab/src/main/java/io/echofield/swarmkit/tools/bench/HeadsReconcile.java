package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.ledger.Entry;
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
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures what it costs two nodes to find out which of many logs have grown: one digest, HEAD,
 * HEADS, RANGES and WANT in a simulation of real nodes, without the entries.
 */
final class HeadsReconcile implements Benchmark {
  /** Workload after a partition: each node knows what has changed since they last converged. */
  static final String PARTITIONED = "cut apart";

  /**
   * Workload after one node was restored from an older store: only fingerprints reveal its missing
   * entries.
   */
  static final String RESTORED = "set back";

  static final Metric BYTES = new Metric("digest", "bytes", LOWER);
  static final Metric MESSAGES = new Metric("messages", "frames", LOWER);

  /** A version vector with 8 bytes for a log's name and 8 for its counter. */
  private static final String VECTORS = "plain vectors";

  private static final int VECTOR_BYTES = 16;
  private static final int DIGEST_BYTES = 56;
  private static final int INITIAL_ENTRIES_PER_LOG = 2;

  private static final BenchParameter LOGS =
      new BenchParameter("logs", "number of logs on both nodes", 1_000, 20, 100_000);
  private static final BenchParameter AUTHORS =
      new BenchParameter("authors", "logs that grow on one side", 8, 1, 1_000);
  private static final BenchParameter ENTRIES =
      new BenchParameter("entries", "total number of new entries", 1_000, 1, 1_000_000);

  @Override
  public String name() {
    return "heads-reconcile";
  }

  @Override
  public String description() {
    return "Bytes and messages that two nodes need to find the new entries in many logs,"
        + " compared with a plain version vector.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(LOGS, AUTHORS, ENTRIES);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int logs = values.getInt(LOGS);
    int authors = values.getInt(AUTHORS);
    int entriesPerLog = Math.max(1, values.getInt(ENTRIES) / authors);
    AtomicLong seed = new AtomicLong();
    List<BenchTarget> targets = List.of(target(PARTITIONED), target(RESTORED));
    List<Trial> trials =
        List.of(
            new Trial(
                PARTITIONED,
                Trial.OURS,
                _ -> run(seed.incrementAndGet(), logs, authors, entriesPerLog, false)),
            vectors(PARTITIONED, logs),
            new Trial(
                RESTORED,
                Trial.OURS,
                _ -> run(seed.incrementAndGet(), logs, authors, entriesPerLog, true)),
            vectors(RESTORED, logs));
    return new Plan(0, trials, targets, Map.of());
  }

  private static BenchTarget target(String workload) {
    return BenchTarget.relative(
        0.1, new Series(workload, Trial.OURS, BYTES), new Series(workload, VECTORS, BYTES));
  }

  private static Trial vectors(String workload, int logs) {
    return new Trial(
        workload, VECTORS, _ -> List.of(new Measurement(BYTES, (double) VECTOR_BYTES * logs)));
  }

  static List<Measurement> run(
      long seed, int logs, int authors, int entriesPerLog, boolean restored) {
    SyncPair pair = new SyncPair(seed, SyncPair.LAN);
    LogLoad load = new LogLoad(pair.codec(), logs, seed);
    List<Entry> common = load.inEachLog(logs, INITIAL_ENTRIES_PER_LOG);
    pair.startWith(common);
    List<Entry> newEntries = load.inEachLog(authors, entriesPerLog);
    if (restored) {
      pair.restoreWithout(newEntries);
    } else {
      pair.cutAndWrite(newEntries);
      pair.log.clear();
      pair.completeNode.heal(pair.cell);
    }
    pair.runUntil(() -> pair.swarm.converged());
    pair.printIfEnabled();
    List<SentFrame> frames = pair.log.ofKinds(FrameLog.RECONCILIATION);
    return List.of(
        new Measurement(BYTES, (double) DIGEST_BYTES + FrameLog.bytes(frames)),
        new Measurement(MESSAGES, 1.0 + frames.size()));
  }
}
