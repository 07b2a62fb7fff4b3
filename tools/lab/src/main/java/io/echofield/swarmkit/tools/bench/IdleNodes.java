package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Measures nodes with different numbers of tasks, each on its own broker, while idle and while
 * searching. The smallest node is also measured after some use.
 */
final class IdleNodes {
  static final String WORKLOAD = "idle";

  private static final Metric USED_MEMORY = new Metric("resident after use", "MB", LOWER);
  static final double MEGABYTE = 1_024_000; // A megabyte is 1,000 of the kB that ps shows.

  /**
   * Calls of each kind per measured second. By default this equals one call a second for four
   * minutes.
   */
  private static final int CALLS_PER_SECOND = 4;

  private static final int SEARCHES = 5;

  private final String member;
  private final SortedMap<Integer, FieldSwarm> swarms;
  private final int seconds;

  /**
   * Creates an instance.
   *
   * @param swarms the swarms, keyed by their number of tasks
   */
  IdleNodes(String member, SortedMap<Integer, FieldSwarm> swarms, int seconds) {
    this.member = member;
    this.swarms = swarms;
    this.seconds = seconds;
  }

  private static Metric cpu(int tasks) {
    return new Metric(Texts.format("processor time, %,d tasks", tasks), "s/min", LOWER);
  }

  private static Metric search(int tasks) {
    return new Metric(Texts.format("search without a hit, %,d tasks", tasks), "ms", LOWER);
  }

  List<BenchTarget> targets() {
    List<BenchTarget> targets = new ArrayList<>();
    swarms.keySet().forEach(tasks -> targets.add(target(0.3, cpu(tasks))));
    targets.add(target(74, USED_MEMORY));
    return targets;
  }

  private static BenchTarget target(double goal, Metric metric) {
    return BenchTarget.absolute(goal, new Series(WORKLOAD, Trial.OURS, metric));
  }

  List<Measurement> run(Build build) throws IOException, InterruptedException {
    SortedMap<Integer, FieldNode> nodes = new TreeMap<>();
    List<FieldBroker> brokers = new ArrayList<>();
    try {
      for (int tasks : swarms.keySet()) {
        FieldSwarm swarm = swarms.get(tasks).withBuild(build);
        FieldBroker broker = swarm.startBroker();
        brokers.add(broker);
        nodes.put(tasks, swarm.start(member, broker.linkFlags(broker.port())));
      }
      return measure(nodes);
    } finally {
      nodes.values().forEach(FieldNode::close);
      brokers.forEach(FieldBroker::close);
    }
  }

  private List<Measurement> measure(SortedMap<Integer, FieldNode> nodes)
      throws IOException, InterruptedException {
    // Give the nodes time to compute and save their task states, and to compile their code.
    TimeUnit.SECONDS.sleep(seconds);
    Map<Integer, Long> before = new TreeMap<>();
    for (int tasks : nodes.keySet()) {
      before.put(tasks, nodes.get(tasks).cpuNanos());
    }
    TimeUnit.SECONDS.sleep(seconds);
    List<Measurement> measurements = new ArrayList<>();
    for (int tasks : nodes.keySet()) {
      long nanos = nodes.get(tasks).cpuNanos() - before.get(tasks);
      measurements.add(new Measurement(cpu(tasks), nanos / 1e9 * 60 / seconds));
    }
    FieldNode smallest = nodes.get(nodes.firstKey());
    exercise(smallest);
    for (int tasks : nodes.tailMap(nodes.firstKey() + 1).keySet()) {
      measurements.add(new Measurement(search(tasks), searchMillis(nodes.get(tasks))));
    }
    measurements.add(new Measurement(USED_MEMORY, smallest.residentBytes() / MEGABYTE));
    return measurements;
  }

  /**
   * Exercises a node with tasks that finish immediately, so that no additional tasks wait in the
   * next round.
   */
  private void exercise(FieldNode node) throws IOException, InterruptedException {
    for (int i = 0; i < CALLS_PER_SECOND * seconds; i++) {
      node.call("task.add", Map.of("action", "notify", "params", Map.of("text", "in use")));
      node.call("status", Map.of());
      TimeUnit.MILLISECONDS.sleep(Wait.POLL_MILLIS);
    }
  }

  /** Returns the mean time of searches through all tasks, the first one included. */
  private static double searchMillis(FieldNode node) throws IOException {
    node.call("task.list", Map.of("limit", 1));
    long start = System.nanoTime();
    for (int i = 0; i < SEARCHES; i++) {
      Map<String, Object> page = new HashMap<>(Map.of("search", "generator" + i));
      String next = node.call("task.list", page).text("next");
      while (!next.isEmpty()) {
        page.put("after", next);
        next = node.call("task.list", page).text("next");
      }
    }
    return (System.nanoTime() - start) / 1e6 / SEARCHES;
  }
}
