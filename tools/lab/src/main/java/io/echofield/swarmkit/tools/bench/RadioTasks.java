package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.LinkQuality;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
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
 * Measures how long tasks for other nodes take over a slow half-duplex radio, until all tasks are
 * done and all nodes have converged. Together the nodes plan to use a third of the channel.
 */
final class RadioTasks implements Benchmark {
  static final String WORKLOAD = "20 % lost";
  static final Metric COMPLETION_TIME = new Metric("all done", "s", LOWER);
  static final Metric CONVERGENCE_TIME = new Metric("equal", "s", LOWER);
  static final Metric CHANNEL = new Metric("channel used", "%", LOWER);

  /** Capacity of the radio channel: 1,200 bit/s. */
  static final int CHANNEL_BYTES_PER_SECOND = 150;

  private static final int CHANNEL_SHARE_DIVISOR = 3;
  private static final int FRAME_BYTES = 200;
  private static final long DELAY_MILLIS = 1_000;
  private static final long HOUR_MILLIS = 3_600_000;
  private static final long DAY_MILLIS = 24 * HOUR_MILLIS;
  private static final double MILLIS_PER_SECOND = 1_000;
  private static final double PER_CENT = 100;

  /** Link quality with 20 % end-to-end loss; a frame crosses two virtual links. */
  private static final LinkQuality LOSSY =
      new LinkQuality(1 - Math.sqrt(0.8), 0, DELAY_MILLIS / 2, DELAY_MILLIS / 2);

  private static final BenchParameter TASKS =
      new BenchParameter("tasks", "tasks that one node adds for the others", 100, 1, 10_000);
  private static final BenchParameter NODES =
      new BenchParameter("nodes", "nodes on the radio", 3, 2, 16);

  @Override
  public String name() {
    return "radio-tasks";
  }

  @Override
  public String description() {
    return "Seconds until tasks for other nodes are done and known to all, at 1,200 bit/s, 1 s delay"
        + " and 20 % loss, with a third of the channel.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(TASKS, NODES);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int tasks = values.getInt(TASKS);
    int nodes = values.getInt(NODES);
    AtomicLong seed = new AtomicLong();
    return new Plan(
        0,
        List.of(new Trial(WORKLOAD, Trial.OURS, _ -> run(seed.incrementAndGet(), nodes, tasks))),
        List.of(
            BenchTarget.absolute(
                HOUR_MILLIS / MILLIS_PER_SECOND,
                new Series(WORKLOAD, Trial.OURS, CONVERGENCE_TIME))),
        Map.of());
  }

  static List<Measurement> run(long seed, int nodes, int tasks) {
    VirtualSwarm swarm = VirtualSwarm.closed(seed);
    swarm.tamper(new SyncPair.CompressionTamper());
    int share = CHANNEL_BYTES_PER_SECOND / CHANNEL_SHARE_DIVISOR / nodes;
    VirtualCell cell = swarm.cell("radio", LinkLimits.radio(FRAME_BYTES, share));
    cell.bytesPerSecond = CHANNEL_BYTES_PER_SECOND;
    for (int i = 0; i < nodes; i++) {
      swarm.node(cell);
    }
    swarm.startAll();
    swarm.run(HOUR_MILLIS);
    cell.quality = LOSSY;
    long bytesBefore = cell.bytes;
    for (int i = 0; i < tasks; i++) {
      swarm.node(0).add(swarm.node(1 + i % (nodes - 1)), "noop");
    }
    long done = swarm.runUntil(() -> countExecuted(swarm) == tasks, DAY_MILLIS);
    long equal = done + swarm.runUntil(swarm::converged, DAY_MILLIS);
    if (equal < done || done < 0) {
      throw new IllegalStateException("the tasks did not reach all nodes by radio within a day");
    }
    double carried = (cell.bytes - bytesBefore) * MILLIS_PER_SECOND / equal;
    return List.of(
        new Measurement(COMPLETION_TIME, done / MILLIS_PER_SECOND),
        new Measurement(CONVERGENCE_TIME, equal / MILLIS_PER_SECOND),
        new Measurement(CHANNEL, PER_CENT * carried / CHANNEL_BYTES_PER_SECOND));
  }

  private static int countExecuted(VirtualSwarm swarm) {
    return swarm.nodes().stream().mapToInt((VirtualNode node) -> node.executedJobs.size()).sum();
  }
}
