package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.sync.pace.RepairBackoff;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.NatsCluster;
import io.echofield.swarmkit.tools.field.SerfAgent;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Measures many agents on a cluster of three NATS servers, and then as many agents of Serf. */
final class Cluster implements Benchmark {
  private static final Metric TRAFFIC = new Metric("idle traffic of a node", "kB a minute", LOWER);
  private static final Metric CPU = new Metric("idle CPU time of a node", "ms a minute", LOWER);
  private static final Metric SERVER_CPU =
      new Metric("idle CPU time of all servers", "ms a minute", LOWER);
  private static final Metric ORDER = new Metric("an order for all", "s", LOWER);
  private static final Metric ORDER_CPU =
      new Metric("CPU time of a node for that order", "ms", LOWER);
  private static final Metric ORDER_BYTES =
      new Metric("frames that a node receives for it", "kB", LOWER);
  private static final Metric FAILOVER_CPU =
      new Metric("CPU time of a node with the server killed", "ms", LOWER);
  private static final Metric FAILOVER =
      new Metric("an order for all, a server killed", "s", LOWER);
  private static final Metric ANSWERED =
      new Metric("machines that answered", "%", Metric.Better.HIGHER);

  private static final BenchParameter AGENTS =
      new BenchParameter(
          "agents", "number of agents per system; 0 runs 10, 100 and 300", 10, 0, 1_000);

  /**
   * Duration of the idle phase. The default is a node's longest period, that of its health
   * document.
   */
  private static final BenchParameter SECONDS =
      new BenchParameter("seconds", "duration of the idle measurement", 600, 1, 86_400);

  private static final List<Integer> SIZES = List.of(10, 100, 300);

  /**
   * Maximum duration of the short waits. Serf's traffic repeats every 30 s, and nodes announce
   * themselves for 40 s after they meet a new peer.
   */
  private static final int SHORT_SECONDS_MAX = 60;

  /**
   * Time from an order's last HEAD message, which follows ten random backoffs, to its last tail.
   */
  private static final long TAIL_MILLIS = 12_000;

  private static final Path INTERFACES = Path.of("/proc/net/dev");

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public String description() {
    return "Idle traffic, CPU time and the time to run a script on all agents, using three"
        + " NATS servers with TLS, with and without a server failure. Compared with Serf.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(AGENTS, SECONDS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    int seconds = values.getInt(SECONDS);
    boolean serf = SerfAgent.isInstalled();
    List<Trial> trials = new ArrayList<>();
    for (int size : values.get(AGENTS) == 0 ? SIZES : List.of(values.getInt(AGENTS))) {
      List<String> names =
          IntStream.range(0, size).mapToObj(i -> Texts.format("n%03d", i)).toList();
      String workload = size + " agents";
      for (Build build : Build.all()) {
        trials.add(
            new Trial(
                workload, build.side(), where -> measureEchoField(where, build, names, seconds)));
      }
      if (serf) {
        trials.add(
            new Trial(workload, SerfFleet.SIDE, where -> measureSerf(where, names, seconds)));
      }
    }
    return new Plan(0, trials, List.of(), Map.of(), serf ? Map.of() : SerfFleet.MISSING, List.of());
  }

  private static List<Measurement> measureEchoField(
      Path folder, Build build, List<String> names, int seconds)
      throws IOException, InterruptedException {
    long afterMillis =
        Math.min(3_000L * seconds, 10 * RepairBackoff.longestMillis(names.size()) + TAIL_MILLIS);
    try (NatsCluster cluster = NatsCluster.prepare(Files.createDirectory(folder.resolve("nats")));
        ClusterAgents agents = new ClusterAgents(folder)) {
      agents.start(build, names, cluster);
      var _ = agents.orderAll(() -> {}); // A first order loads and compiles the code.
      Thread.sleep(Math.max(afterMillis, 1_000L * Math.min(seconds, SHORT_SECONDS_MAX)));
      boolean unusedEqual = agents.awaitConvergence();
      long bytes = cluster.clientBytes();
      long servers = cluster.cpuNanos();
      Usage idle = Usage.of(agents, () -> TimeUnit.SECONDS.sleep(seconds));
      double minutes = seconds / 60.0;
      int size = names.size();
      List<Measurement> measurements = new ArrayList<>();
      measurements.add(
          new Measurement(TRAFFIC, (cluster.clientBytes() - bytes) / 1e3 / minutes / size));
      measurements.add(new Measurement(CPU, idle.cpuNanos() / 1e6 / minutes / size));
      measurements.add(new Measurement(SERVER_CPU, (cluster.cpuNanos() - servers) / 1e6 / minutes));
      Usage order =
          measureOrder(agents, () -> {}, ORDER, measurements, afterMillis).minusIdle(idle);
      measurements.add(new Measurement(ORDER_CPU, order.cpuNanos() / 1e6 / size));
      measurements.add(new Measurement(ORDER_BYTES, order.bytes() / 1e3 / size));
      Usage failover =
          measureOrder(agents, () -> cluster.kill(1), FAILOVER, measurements, afterMillis)
              .minusIdle(idle);
      measurements.add(new Measurement(FAILOVER_CPU, failover.cpuNanos() / 1e6 / size));
      // Kill the servers first, or each agent would read the last will of every agent that stops.
      cluster.killAll();
      return measurements;
    }
  }

  /**
   * Runs an order, adds its duration to the measurements, and returns its resource usage, including
   * that of late messages.
   */
  private static Usage measureOrder(
      ClusterAgents agents,
      Runnable duringOrder,
      Metric time,
      List<Measurement> measurements,
      long afterMillis)
      throws IOException, InterruptedException {
    long nanos = System.nanoTime();
    long cpuNanos = agents.cpuNanos();
    Usage use =
        Usage.of(
            agents,
            () -> {
              measurements.add(new Measurement(time, agents.orderAll(duringOrder)));
              Thread.sleep(afterMillis);
            });
    // Include the CPU time spent comparing ledgers only if they had not converged yet.
    return agents.awaitConvergence()
        ? use
        : new Usage(System.nanoTime() - nanos, agents.cpuNanos() - cpuNanos, use.bytes());
  }

  private interface Period {
    void elapse() throws IOException, InterruptedException;
  }

  /** The CPU time and received bytes of all agents during one period. */
  private record Usage(long nanos, long cpuNanos, long bytes) {
    static Usage of(ClusterAgents agents, Period period) throws IOException, InterruptedException {
      long bytes = agents.receivedBytes();
      long nanos = System.nanoTime();
      long cpuNanos = agents.cpuNanos();
      period.elapse();
      return new Usage(
          System.nanoTime() - nanos, agents.cpuNanos() - cpuNanos, agents.receivedBytes() - bytes);
    }

    /** Subtracts the usage of idle agents over the same duration. */
    Usage minusIdle(Usage idle) {
      double times = (double) nanos / idle.nanos;
      return new Usage(
          nanos,
          Math.max(0, cpuNanos - Math.round(times * idle.cpuNanos)),
          Math.max(0, bytes - Math.round(times * idle.bytes)));
    }
  }

  private static List<Measurement> measureSerf(Path folder, List<String> names, int secondsMax)
      throws IOException, InterruptedException {
    int seconds = Math.min(secondsMax, SHORT_SECONDS_MAX);
    String profile = names.size() > ClusterAgents.DEFAULT_TIMEOUTS_AGENTS_MAX ? "wan" : "lan";
    try (SerfFleet fleet = new SerfFleet(folder, profile)) {
      fleet.startAll(names);
      TimeUnit.SECONDS.sleep(seconds / 2);
      long bytes = loopbackBytes();
      long nanos = fleet.cpuNanos();
      TimeUnit.SECONDS.sleep(seconds);
      double nodeMinutes = seconds / 60.0 * names.size();
      // Each byte is sent by one agent and received by another.
      Measurement traffic =
          new Measurement(TRAFFIC, 2 * (loopbackBytes() - bytes) / 1e3 / nodeMinutes);
      Measurement cpu = new Measurement(CPU, (fleet.cpuNanos() - nanos) / 1e6 / nodeMinutes);
      SerfAgent.Answers answers = fleet.agents().getFirst().queryAll(names.size());
      return List.of(
          traffic,
          cpu,
          new Measurement(ORDER, answers.seconds()),
          new Measurement(ANSWERED, 100.0 * answers.count() / names.size()));
    }
  }

  private static long loopbackBytes() throws IOException {
    Matcher line = Pattern.compile("(?m)^\\s*lo:\\s*(\\d+)").matcher(Files.readString(INTERFACES));
    if (!line.find()) {
      throw new IOException(INTERFACES + " has no loopback interface");
    }
    return Long.parseLong(line.group(1));
  }
}
