package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Measures what reading a long task list costs a node, and how long it delays a new task. */
final class TaskListCost implements Benchmark {
  /** Latency of the call for the first page. */
  static final Metric TIME = new Metric("first page", "ms", LOWER);

  /** CPU time of the driver thread, which also does everything else for the node. */
  static final Metric NODE = new Metric("node thread", "ms", LOWER);

  /** The longest {@code task add} call while the whole list is read. */
  static final Metric ADD = new Metric("task add meanwhile", "ms", LOWER);

  private static final double NANOS_PER_MILLI = 1e6;

  /** The page size of the command line. */
  private static final int PAGE_TASKS = 250;

  private static final SortedMap<String, Map<String, Object>> LISTS =
      new TreeMap<>(
          Map.of(
              "all tasks", Map.of(),
              "cancelled ones", Map.of("status", "cancelled"),
              "for one node", Map.of("node", FieldSwarm.ABSENT_MEMBER),
              "of an unused action", Map.of("action", "reboot")));

  @Override
  public String name() {
    return "list-50k";
  }

  @Override
  public String description() {
    return "Latency and driver thread time for the first page of a long task list, with and"
        + " without filters, and latency of task add while the list is read.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(ManyTasks.SIZE);
  }

  /**
   * Returns a plan in which all lists come from one agent, whose task states are computed before
   * the measurement.
   */
  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    FieldNode node = ManyTasks.create(folder, values.getInt(ManyTasks.SIZE)).start();
    List<Trial> trials = new ArrayList<>();
    List<BenchTarget> targets = new ArrayList<>();
    LISTS.forEach((list, filter) -> {
      trials.add(new Trial(list, Trial.OURS, _ -> list(node, filter)));
      targets.add(BenchTarget.absolute(100, new Series(list, Trial.OURS, NODE)));
    });
    return new Plan(1, trials, targets, Map.of(), Map.of(), List.of(node));
  }

  private static List<Measurement> list(FieldNode node, Map<String, Object> filter)
      throws IOException, InterruptedException {
    Map<String, Object> first = new HashMap<>(filter);
    first.put("limit", PAGE_TASKS);
    long nodeNanos = node.nodeThreadCpuNanos();
    long start = System.nanoTime();
    node.call("task.list", first);
    long nanos = System.nanoTime() - start;
    nodeNanos = node.nodeThreadCpuNanos() - nodeNanos;
    return List.of(
        new Measurement(TIME, nanos / NANOS_PER_MILLI),
        new Measurement(NODE, nodeNanos / NANOS_PER_MILLI),
        new Measurement(ADD, longestAdd(node, first) / NANOS_PER_MILLI));
  }

  /** Reads all pages, and meanwhile adds one task after the other. */
  private static long longestAdd(FieldNode node, Map<String, Object> first)
      throws IOException, InterruptedException {
    ExecutorService reader = Executors.newSingleThreadExecutor();
    try {
      Future<?> read =
          reader.submit(() -> {
            readAll(node, first);
            return null;
          });
      long longest = 0;
      do {
        long start = System.nanoTime();
        node.call("task.add", Map.of("action", "notify", "on", FieldSwarm.ABSENT_MEMBER));
        longest = Math.max(longest, System.nanoTime() - start);
      } while (!read.isDone());
      read.get();
      return longest;
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e.getCause());
    } finally {
      reader.shutdownNow();
    }
  }

  private static void readAll(FieldNode node, Map<String, Object> first) throws IOException {
    Map<String, Object> page = new HashMap<>(first);
    String next = node.call("task.list", page).text("next");
    while (!next.isEmpty()) {
      page.put("after", next);
      next = node.call("task.list", page).text("next");
    }
  }
}
