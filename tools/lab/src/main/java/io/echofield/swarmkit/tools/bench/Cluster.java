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
  private static final Metric SERVERS =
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
          "agents", "agents of each kind; 0: first 10, then 100, then 300", 10, 0, 1_000);

  /**
   * Duration of the idle phase. The default is a node's longest period, that of its health
   * document.
   */
  private static final BenchParameter SECONDS =
      new BenchParameter("seconds", "how long they are idle", 600, 1, 86_400);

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
  public String measures() {
    return "Agents on three NATS servers with TLS: idle traffic and CPU time, and an order for all,"
        + " also while a server is killed; beside Serf.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(AGENTS, SECONDS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    int seconds = values.getInt(SECONDS);
    boolean serf = SerfAgent.isHere();
    List<Trial> trials = new ArrayList<>();
    for (int size : values.get(AGENTS) == 0 ? SIZES : List.of(values.getInt(AGENTS))) {
      List<String> names =
          IntStream.range(0, size).mapToObj(i -> Texts.format("n%03d", i)).toList();
      String workload = size + " agents";
      for (Build build : Build.all()) {
        trials.add(new Trial(workload, build.side(), where -> ours(where, build, names, seconds)));
      }
      if (serf) {
        trials.add(new Trial(workload, SerfFleet.SIDE, where -> serf(where, names, seconds)));
      }
    }
    return new Plan(0, trials, List.of(), Map.of(), serf ? Map.of() : SerfFleet.MISSING, List.of());
  }

  private static List<Measurement> ours(Path folder, Build build, List<String> names, int seconds)
      throws IOException, InterruptedException {
    long afterMillis =
        Math.min(3_000L * seconds, 10 * RepairBackoff.longestMillis(names.size()) + TAIL_MILLIS);
    try (NatsCluster cluster = NatsCluster.prepare(Files.createDirectory(folder.resolve("nats")));
        ClusterAgents agents = new ClusterAgents(folder)) {
      agents.start(build, names, cluster);
      double unused = agents.orderAll(() -> {}); // A first order loads and compiles the code.
      Thread.sleep(Math.max(afterMillis, 1_000L * Math.min(seconds, SHORT_SECONDS_MAX)));
      boolean unusedEqual = agents.awaitEqual();
      long bytes = cluster.clientBytes();
      long servers = cluster.cpuNanos();
      Use idle = Use.of(agents, () -> TimeUnit.SECONDS.sleep(seconds));
      double minutes = seconds / 60.0;
      int size = names.size();
      List<Measurement> all = new ArrayList<>();
      all.add(new Measurement(TRAFFIC, (cluster.clientBytes() - bytes) / 1e3 / minutes / size));
      all.add(new Measurement(CPU, idle.cpuNanos() / 1e6 / minutes / size));
      all.add(new Measurement(SERVERS, (cluster.cpuNanos() - servers) / 1e6 / minutes));
      Use order = order(agents, () -> {}, ORDER, all, afterMillis).beyond(idle);
      all.add(new Measurement(ORDER_CPU, order.cpuNanos() / 1e6 / size));
      all.add(new Measurement(ORDER_BYTES, order.bytes() / 1e3 / size));
      Use failover = order(agents, () -> cluster.kill(1), FAILOVER, all, afterMillis).beyond(idle);
      all.add(new Measurement(FAILOVER_CPU, failover.cpuNanos() / 1e6 / size));
      // Kill the servers first, or each agent would read the last will of every agent that stops.
      cluster.killAll();
      return all;
    }
  }

  /**
   * Runs an order, adds its duration to the measurements, and returns its resource usage, including
   * that of late messages.
   */
  private static Use order(
      ClusterAgents agents,
      Runnable meanwhile,
      Metric time,
      List<Measurement> all,
      long afterMillis)
      throws IOException, InterruptedException {
    long nanos = System.nanoTime();
    long cpuNanos = agents.cpuNanos();
    Use use =
        Use.of(
            agents,
            () -> {
              all.add(new Measurement(time, agents.orderAll(meanwhile)));
              Thread.sleep(afterMillis);
            });
    // Comparing the ledgers costs CPU time, which is included only if they still differed.
    return agents.awaitEqual()
        ? use
        : new Use(System.nanoTime() - nanos, agents.cpuNanos() - cpuNanos, use.bytes());
  }

  private interface Period {
    void pass() throws IOException, InterruptedException;
  }

  /** The CPU time and received bytes of all agents during one period. */
  private record Use(long nanos, long cpuNanos, long bytes) {
    static Use of(ClusterAgents agents, Period period) throws IOException, InterruptedException {
      long bytes = agents.receivedBytes();
      long nanos = System.nanoTime();
      long cpuNanos = agents.cpuNanos();
      period.pass();
      return new Use(
          System.nanoTime() - nanos, agents.cpuNanos() - cpuNanos, agents.receivedBytes() - bytes);
    }

    /** Subtracts the usage of idle agents over the same duration. */
    Use beyond(Use idle) {
      double times = (double) nanos / idle.nanos;
      return new Use(
          nanos,
          Math.max(0, cpuNanos - Math.round(times * idle.cpuNanos)),
          Math.max(0, bytes - Math.round(times * idle.bytes)));
    }
  }

  private static List<Measurement> serf(Path folder, List<String> names, int secondsMax)
      throws IOException, InterruptedException {
    int seconds = Math.min(secondsMax, SHORT_SECONDS_MAX);
    String profile = names.size() > ClusterAgents.USUAL_TIMES_AGENTS_MAX ? "wan" : "lan";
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
      SerfAgent.Answers answers = fleet.agents().get(0).queryAll(names.size());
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
