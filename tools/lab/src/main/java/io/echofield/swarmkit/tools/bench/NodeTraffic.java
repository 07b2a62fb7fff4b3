package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.NetworkNamespace;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures the traffic of each agent on one broker, on the wire: when idle, for new tasks and after
 * a lost connection. A node with a metered link and a plain MQTT client run beside them.
 */
final class NodeTraffic implements Benchmark {
  static final Metric IDLE = new Metric("idle", "kB a minute", LOWER);
  static final Metric PACKETS = new Metric("idle packets", "a minute", LOWER);
  static final Metric BUSIEST = new Metric("idle, busiest node", "kB a minute", LOWER);
  static final Metric RECONNECT = new Metric("a reconnect", "kB", LOWER);
  static final Metric MONTH = new Metric("a month", "MB", LOWER);
  static final Metric TASK = new Metric("a new task", "kB", LOWER);
  static final Metric AUTHOR = new Metric("a new task, its author", "kB", LOWER);
  static final Metric LONE_TASK = new Metric("a lone task", "kB", LOWER);
  static final Metric BURST = new Metric("a task in a burst", "kB", LOWER);
  static final Metric PROPAGATION_TIME = new Metric("tasks everywhere", "s", LOWER);
  static final Metric ARRIVAL = new Metric("a task for it arrives", "s", LOWER);

  /** A client that keeps a connection open and receives nothing. */
  static final String BASELINE = "mosquitto_sub";

  private static final BenchParameter AGENTS =
      new BenchParameter(
          "agents", "agents with default settings on one broker; 0 runs 3, 10 and 30", 10, 0, 100);
  private static final BenchParameter METERED =
      new BenchParameter("metered", "additional agents with a metered link; 0 or 1", 1, 0, 1);
  private static final BenchParameter SECONDS =
      new BenchParameter("seconds", "duration of the idle measurement", 600, 1, 86_400);
  private static final BenchParameter TASKS =
      new BenchParameter("tasks", "tasks that each agent creates at once", 360, 1, 10_000);

  private static final int QUIET_SECONDS_MIN = 120;
  private static final List<Integer> SIZES = List.of(3, 10, 30);
  private static final double KILOBYTE = 1e3;
  private static final double MEGABYTE = 1e6;
  private static final int DAYS_PER_MONTH = 30;
  private static final int MINUTES_PER_DAY = 24 * 60;
  private static final int RECONNECTS_PER_DAY = 5;

  @Override
  public String name() {
    return "node-traffic";
  }

  @Override
  public String description() {
    return "Bytes on the wire of each agent on one broker, sent and received: idle, for new tasks"
        + " and for a reconnect, compared with a client that only stays connected.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(AGENTS, METERED, SECONDS, TASKS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    NetworkNamespace.check();
    int agents = values.getInt(AGENTS);
    List<Trial> trials = new ArrayList<>();
    for (int size : agents == 0 ? SIZES : List.of(agents)) {
      for (Build build : Build.all()) {
        trials.addAll(new Site(values, size, build).trials());
      }
    }
    return new Plan(0, trials, List.of(), Map.of("broker", FieldBroker.availableKind()));
  }

  /** The clients of one broker. All are measured at the same time, by the first trial. */
  private static final class Site {
    private final Values values;
    private final int agents;
    private final Build build;
    private final boolean isCurrentBuild;
    private final boolean withMetered;
    private MeasuredJvm measuredJvm;

    Site(Values values, int agents, Build build) {
      this.build = build;
      this.isCurrentBuild = build.side().equals(Trial.OURS);
      // An earlier build may not support metered links.
      this.withMetered = isCurrentBuild && values.get(METERED) > 0;
      this.values = values;
      this.agents = agents;
    }

    List<Trial> trials() {
      String ordinary = agents + " agents";
      String metered = ordinary + ", metered link";
      List<Trial> trials = new ArrayList<>();
      trials.add(new Trial(ordinary, build.side(), _ -> measureDefaultNodes()));
      if (withMetered) {
        trials.add(new Trial(metered, Trial.OURS, _ -> meteredNodeResults()));
      }
      if (isCurrentBuild) {
        trials.add(new Trial(metered, BASELINE, _ -> plainClientResults()));
      }
      return trials;
    }

    private List<Measurement> measureDefaultNodes() throws IOException, InterruptedException {
      try (MeasuredJvm child =
          MeasuredJvm.runWrapped(
              NetworkNamespace.COMMAND,
              TrafficChild.class,
              Integer.toString(agents),
              Long.toString(values.get(SECONDS)),
              Long.toString(values.get(TASKS)),
              Boolean.toString(withMetered),
              build.launcher().toString())) {
        measuredJvm = child;
      }
      List<Measurement> all = commonResults(TrafficChild.NODE);
      all.add(kilobytes(BUSIEST, TrafficChild.NODE + TrafficChild.BUSIEST_BYTES));
      all.addAll(taskResults(TrafficChild.NODE));
      all.add(kilobytes(AUTHOR, TrafficChild.NODE + TrafficChild.AUTHOR_BYTES));
      return all;
    }

    private List<Measurement> meteredNodeResults() throws IOException {
      List<Measurement> all = commonResults(TrafficChild.METERED);
      all.addAll(taskResults(TrafficChild.METERED));
      all.add(
          new Measurement(
              ARRIVAL, measuredJvm.number(TrafficChild.METERED + TrafficChild.ARRIVAL_SECONDS)));
      return all;
    }

    private List<Measurement> plainClientResults() throws IOException {
      // The plain client sends only once a minute, so a shorter run cannot measure its idle
      // traffic.
      return values.get(SECONDS) < QUIET_SECONDS_MIN
          ? List.of(kilobytes(RECONNECT, TrafficChild.QUIET_CLIENT + TrafficChild.RECONNECT_BYTES))
          : commonResults(TrafficChild.QUIET_CLIENT);
    }

    private List<Measurement> commonResults(String client) throws IOException {
      double idle = measuredJvm.number(client + TrafficChild.IDLE_BYTES);
      double reconnect = measuredJvm.number(client + TrafficChild.RECONNECT_BYTES);
      double month = DAYS_PER_MONTH * (MINUTES_PER_DAY * idle + RECONNECTS_PER_DAY * reconnect);
      List<Measurement> all = new ArrayList<>();
      all.add(new Measurement(IDLE, idle / KILOBYTE));
      all.add(new Measurement(PACKETS, measuredJvm.number(client + TrafficChild.IDLE_PACKETS)));
      all.add(new Measurement(RECONNECT, reconnect / KILOBYTE));
      all.add(new Measurement(MONTH, month / MEGABYTE));
      return all;
    }

    private List<Measurement> taskResults(String client) throws IOException {
      return List.of(
          kilobytes(TASK, client + TrafficChild.TASK_BYTES),
          kilobytes(LONE_TASK, client + TrafficChild.LONE_TASK_BYTES),
          kilobytes(BURST, client + TrafficChild.BURST_BYTES),
          new Measurement(
              PROPAGATION_TIME, measuredJvm.number(client + TrafficChild.PROPAGATION_SECONDS)));
    }

    private Measurement kilobytes(Metric metric, String number) throws IOException {
      return new Measurement(metric, measuredJvm.number(number) / KILOBYTE);
    }
  }
}
