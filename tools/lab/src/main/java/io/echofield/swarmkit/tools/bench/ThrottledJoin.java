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
  private static final Metric TAKEN = new Metric("taken", "entries/s", HIGHER);

  /** CPU time of the longest step on the driver thread. Only steps of at least 20 ms are logged. */
  private static final Metric STEP = new Metric("longest step", "ms", LOWER);

  /**
   * CPU time of the new node's longest step, including start-up, when Java loads and links classes.
   */
  private static final Metric JOINER_STEP = new Metric("longest step of the new node", "ms", LOWER);

  private static final Pattern LONG_STEP = Pattern.compile("step=long .*cpu_ms=(\\d+)");
  private static final int UNLOGGED_MILLIS = 20;
  private static final int PERCENT = 25;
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
        BenchTarget.number(2, new Series(WORKLOAD, Trial.OURS, STATUS)),
        BenchTarget.number(50, new Series(WORKLOAD, Trial.OURS, STEP)),
        BenchTarget.number(50, new Series(WORKLOAD, Trial.OURS, JOINER_STEP)));
  }

  List<Measurement> run(Build build) throws IOException, InterruptedException {
    FieldSwarm swarm = members.by(build);
    swarm.forget(joinerName);
    try (FieldBroker broker = swarm.broker();
        FieldNode holder = swarm.start(holderName, flags(broker))) {
      settle(holder);
      int before = holder.log().size();
      CoreShare share = CoreShare.of(holder, PERCENT);
      try (share;
          FieldNode joiner = swarm.start(joinerName, flags(broker))) {
        List<Measurement> found = watch(holder, joiner);
        if (build.side().equals(Trial.OURS)) {
          List<String> lines = holder.log();
          found.add(new Measurement(STEP, longestStep(lines.subList(before, lines.size()))));
          found.add(new Measurement(JOINER_STEP, longestStep(joiner.log())));
        }
        return found;
      }
    }
  }

  private static List<String> flags(FieldBroker broker) {
    List<String> flags = new ArrayList<>(broker.linkFlags(broker.port()));
    flags.addAll(List.of("--log-level", "debug"));
    return flags;
  }

  private static void settle(FieldNode holder) throws IOException, InterruptedException {
    holder.ask("status", Map.of());
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SETTLE_MILLIS_MAX);
    long nanos;
    do {
      nanos = holder.nodeNanos();
      TimeUnit.SECONDS.sleep(2);
    } while (holder.nodeNanos() - nanos > 2e9 * SETTLED_SHARE && System.nanoTime() - end < 0);
  }

  private static List<Measurement> watch(FieldNode holder, FieldNode joiner)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    double ofHolder = 0;
    double ofJoiner = 0;
    do {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      ofHolder = Math.max(ofHolder, holder.statusSeconds());
      ofJoiner = Math.max(ofJoiner, joiner.statusSeconds());
    } while (!FieldNode.same(holder, joiner) && System.nanoTime() - start < JOIN_NANOS_MAX);
    double rate = joiner.history().entries() / ((System.nanoTime() - start) / 1e9);
    return new ArrayList<>(
        List.of(
            new Measurement(STATUS, ofHolder),
            new Measurement(JOINER_STATUS, ofJoiner),
            new Measurement(TAKEN, rate)));
  }

  private static int longestStep(List<String> log) {
    return log.stream()
        .map(LONG_STEP::matcher)
        .filter(Matcher::find)
        .mapToInt(step -> Integer.parseInt(step.group(1)))
        .max()
        .orElse(UNLOGGED_MILLIS);
  }
}
