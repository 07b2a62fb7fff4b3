package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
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
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures what idle nodes send by radio in a day: status messages on a timer, digests by Trickle.
 */
final class RadioIdle implements Benchmark {
  static final String WORKLOAD = "idle";
  static final Metric BYTES = new Metric("all", "bytes/day/node", LOWER);
  static final Metric STATUS = new Metric("status", "bytes/day/node", LOWER);
  static final Metric DIGESTS = new Metric("digests", "bytes/day/node", LOWER);

  private static final int RADIO_FRAME_BYTES = 200;
  private static final int RADIO_BYTES_PER_SECOND = 60;
  private static final long HOUR_MILLIS = 3_600_000;
  private static final int HOURS_PER_DAY = 24;

  private static final BenchParameter NODES =
      new BenchParameter("nodes", "nodes on one radio", 10, 2, 100);
  private static final BenchParameter HOURS =
      new BenchParameter("hours", "number of hours to measure", 24, 1, 240);

  @Override
  public String name() {
    return "radio-idle";
  }

  @Override
  public String description() {
    return "Daily bytes per node in a converged radio cell, with a status every 15 minutes"
        + " and digests on a Trickle timer.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(NODES, HOURS);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int nodes = values.getInt(NODES);
    int hours = values.getInt(HOURS);
    AtomicLong seed = new AtomicLong();
    List<BenchTarget> targets =
        List.of(BenchTarget.absolute(10_000, new Series(WORKLOAD, Trial.OURS, BYTES)));
    return new Plan(
        0,
        List.of(new Trial(WORKLOAD, Trial.OURS, _ -> run(seed.incrementAndGet(), nodes, hours))),
        targets,
        Map.of());
  }

  static List<Measurement> run(long seed, int nodes, int hours) {
    VirtualSwarm swarm = VirtualSwarm.closed(seed);
    VirtualCell cell =
        swarm.cell("radio", LinkLimits.radio(RADIO_FRAME_BYTES, RADIO_BYTES_PER_SECOND));
    for (int i = 0; i < nodes; i++) {
      swarm.node(cell);
    }
    FrameLog log = new FrameLog();
    swarm.watch(log);
    swarm.startAll();
    swarm.run(HOURS_PER_DAY * HOUR_MILLIS);
    if (!swarm.converged()) {
      throw new IllegalStateException("an idle radio cell did not converge");
    }
    log.clear();
    swarm.run(hours * HOUR_MILLIS);
    double days = (double) hours / HOURS_PER_DAY;
    double nodeDays = nodes * days;
    return List.of(
        new Measurement(BYTES, FrameLog.bytes(log.all()) / nodeDays),
        new Measurement(STATUS, FrameLog.bytes(log.ofKinds(EnumSet.of(Kind.STATUS))) / nodeDays),
        new Measurement(DIGESTS, FrameLog.bytes(log.ofKinds(EnumSet.of(Kind.DIGEST))) / nodeDays));
  }
}
