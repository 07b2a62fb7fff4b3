package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.HIGHER;
import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.CoreShare;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures a node on a quarter of one core while a new node downloads all its tasks. */
final class ThrottledJoin {
  static final String WORKLOAD = "a quarter of a core";

  private static final Metric STATUS = new Metric("slowest status", "s", LOWER);
  private static final Metric JOINER_STATUS =
      new Metric("slowest status of the new node", "s", LOWER);
  private static final Metric SYNC_RATE = new Metric("taken", "entries/s", HIGHER);

  /** CPU time of the longest step on the driver thread. Only steps of at least 20 ms are logged. */
  private static final Metric STEP = new Metric("longest step", "ms", LOWER);

  /**
   * CPU time of the new node's longest step, including start-up, when Java loads and links classes.
   */
  private static final Metric JOINER_STEP = new Metric("longest step of the new node", "ms", LOWER);

  private static final Pattern LONG_STEP = Pattern.compile("step=long .*cpu_ms=(\\d+)");
  private static final int LOG_THRESHOLD_MILLIS = 20;
  private static final int CPU_PERCENT = 25;
  private static final long PAUSE_MILLIS = 500;
  private static final long SETTLE_MILLIS_MAX = 600_000;

  /** Timeout of the join. A slower join is reported with the rate that it has reached. */
  private static final long JOIN_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);

  /** Share of a core below which a node is assumed to have examined all its tasks. */
  private static final double SETTLED_SHARE = 0.5;

  private final String holderName;
  private final String joinerName;
  private final FieldSwarm members;

  ThrottledJoin(String holderName, String joinerName, FieldSwarm members) {
    this.holderName = holderName;
    this.joinerName = joinerName;
    this.members = members;
  }

  static List<BenchTarget> targets() {
    return List.of(
        BenchTarget.absolute(2, new Series(WORKLOAD, Trial.OURS, STATUS)),
        BenchTarget.absolute(50, new Series(WORKLOAD, Trial.OURS, STEP)),
        BenchTarget.absolute(50, new Series(WORKLOAD, Trial.OURS, JOINER_STEP)));
  }

  List<Measurement> run(Build build) throws IOException, InterruptedException {
    FieldSwarm swarm = members.withBuild(build);
    swarm.wipeData(joinerName);
    try (FieldBroker broker = swarm.startBroker();
        FieldNode holder = swarm.start(holderName, flags(broker))) {
      settle(holder);
      int before = holder.log().size();
      CoreShare share = CoreShare.of(holder, CPU_PERCENT);
      try (share;
          FieldNode joiner = swarm.start(joinerName, flags(broker))) {
        List<Measurement> measurements = watch(holder, joiner);
        List<String> lines = holder.log();
        measurements.add(new Measurement(STEP, longestStep(lines.subList(before, lines.size()))));
        measurements.add(new Measurement(JOINER_STEP, longestStep(joiner.log())));
        return measurements;
      }
    }
  }

  private static List<String> flags(FieldBroker broker) {
    List<String> flags = new ArrayList<>(broker.linkFlags(broker.port()));
    flags.addAll(List.of("--log-level", "debug"));
    return flags;
  }

  private static void settle(FieldNode holder) throws IOException, InterruptedException {
    holder.call("status", Map.of());
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SETTLE_MILLIS_MAX);
    long nanos;
    do {
      nanos = holder.nodeThreadCpuNanos();
      TimeUnit.SECONDS.sleep(2);
    } while (holder.nodeThreadCpuNanos() - nanos > 2e9 * SETTLED_SHARE
        && System.nanoTime() - end < 0);
  }

  private static List<Measurement> watch(FieldNode holder, FieldNode joiner)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    double holderSeconds = 0;
    double joinerSeconds = 0;
    do {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      holderSeconds = Math.max(holderSeconds, holder.statusSeconds());
      joinerSeconds = Math.max(joinerSeconds, joiner.statusSeconds());
    } while (!FieldNode.haveSameEntries(holder, joiner)
        && System.nanoTime() - start < JOIN_NANOS_MAX);
    double rate = joiner.history().entries() / ((System.nanoTime() - start) / 1e9);
    return new ArrayList<>(
        List.of(
            new Measurement(STATUS, holderSeconds),
            new Measurement(JOINER_STATUS, joinerSeconds),
            new Measurement(SYNC_RATE, rate)));
  }

  private static int longestStep(List<String> log) {
    return log.stream()
        .map(LONG_STEP::matcher)
        .filter(Matcher::find)
        .mapToInt(step -> Integer.parseInt(step.group(1)))
        .max()
        .orElse(LOG_THRESHOLD_MILLIS);
  }
}
