package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.ledger.TaskIndexFile;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.Wait;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures an agent whose ledger holds years of finished tasks, compared with one that holds few.
 */
final class LargeLedger implements Benchmark {
  private static final Metric START = new Metric("start", "CPU s", LOWER);
  private static final Metric AFTER_KILL = new Metric("start after kill -9", "CPU s", LOWER);
  private static final Metric WITHOUT_INDEX = new Metric("start without index", "CPU s", LOWER);
  private static final Metric STATUS = new Metric("status", "CPU ms", LOWER);
  private static final Metric TASK = new Metric("one new task", "CPU ms", LOWER);
  private static final Metric IDLE = new Metric("idle with alerts", "CPU ms/s", LOWER);
  private static final Metric INDEXING = new Metric("indexing all", "CPU s", LOWER);
  private static final Metric HEAP = new Metric("heap", "MB", LOWER);
  private static final Metric DISK = new Metric("disk", "MB", LOWER);

  private static final BenchParameter TASKS =
      new BenchParameter(
          "tasks", "finished tasks of the largest ledger", 2_000_000, 200, 50_000_000);

  private static final BenchParameter SECONDS =
      new BenchParameter("seconds", "duration of the idle measurement", 30, 1, 3_600);

  /** The ledger sizes are the total number of tasks divided by each of these. */
  private static final List<Integer> DIVISORS = List.of(200, 20, 4, 2, 1);

  private static final double FACTOR_MAX = 3;
  private static final int CALLS = 50;
  private static final int TASKS_BEFORE_KILL = 1_000;
  private static final long WAIT_MILLIS_MAX = 6 * 3_600_000;
  private static final String TEMPLATE_NODE = "filled";
  private static final double MEGA = 1e6;
  private static final double GIGA = 1e9;

  @Override
  public String name() {
    return "years";
  }

  @Override
  public String description() {
    return "CPU time for startup, a status call and a new task, plus heap and disk use, at"
        + " 0.5 to 100 % of the largest ledger size.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(TASKS, SECONDS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws Exception {
    List<Integer> sizes = DIVISORS.stream().map(part -> values.getInt(TASKS) / part).toList();
    List<String> names = new ArrayList<>(sizes.stream().map(LargeLedger::nodeName).toList());
    names.add(TEMPLATE_NODE);
    FieldSwarm swarm = FieldSwarm.create(folder, names);
    FieldBroker broker = swarm.startBroker();
    try {
      List<String> flags = new ArrayList<>(broker.linkFlags(broker.port()));
      fill(swarm, flags, sizes);
      Path alerts = folder.resolve("alerts.yaml");
      Files.writeString(alerts, "notices: {to: {program: /bin/cat}}\n");
      flags.addAll(List.of("--config", alerts.toString()));
      List<Trial> trials = new ArrayList<>();
      for (int tasks : sizes) {
        AgentStarter starter = new AgentStarter(swarm, nodeName(tasks), flags);
        trials.add(new Trial(workload(tasks), Trial.OURS, _ -> run(starter, values.get(SECONDS))));
      }
      List<BenchTarget> targets = new ArrayList<>();
      for (Metric metric : List.of(START, AFTER_KILL, WITHOUT_INDEX, STATUS, TASK, IDLE)) {
        targets.add(
            BenchTarget.relative(
                FACTOR_MAX,
                new Series(workload(values.getInt(TASKS)), Trial.OURS, metric),
                new Series(workload(sizes.getFirst()), Trial.OURS, metric)));
      }
      return new Plan(0, trials, targets, Map.of(), Map.of(), List.of(broker));
    } catch (Exception e) {
      broker.close();
      throw e;
    }
  }

  private static String nodeName(int tasks) {
    return "with-" + tasks;
  }

  private static String workload(int tasks) {
    return tasks + " tasks";
  }

  /** Fills one store incrementally, and copies it to a separate node at each of the given sizes. */
  private static void fill(FieldSwarm swarm, List<String> flags, List<Integer> sizes)
      throws Exception {
    LinkName link;
    try (FieldNode node = swarm.start(TEMPLATE_NODE, flags)) {
      link = new LinkName(node.call("link.list", Map.of()).docs("links").getFirst().text("name"));
    }
    Path store = new NodeFolders(swarm.dataDir(TEMPLATE_NODE)).store();
    FinishedTaskLoad load =
        new FinishedTaskLoad(swarm.identity(FieldSwarm.ABSENT_MEMBER), sizes.getLast());
    for (int tasks : sizes) {
      load.growTo(tasks, store, link);
      Path copy = new NodeFolders(swarm.dataDir(nodeName(tasks))).store();
      for (Path file : walk(store)) {
        Files.copy(file, copy.resolve(store.relativize(file)));
      }
    }
    FolderRemoval.remove(store);
  }

  private static List<Path> walk(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.toList();
    }
  }

  /** Starts the agent of one node. */
  private static final class AgentStarter {
    private final FieldSwarm swarm;
    private final String name;
    private final List<String> flags;

    AgentStarter(FieldSwarm swarm, String name, List<String> flags) {
      this.swarm = swarm;
      this.name = name;
      this.flags = flags;
    }

    /** Starts the agent, and records its CPU time at the first answer to {@code status}. */
    FieldNode start(Metric metric, List<Measurement> results)
        throws IOException, InterruptedException {
      FieldNode node = swarm.start(name, flags);
      try {
        node.call("status", Map.of());
        results.add(new Measurement(metric, node.cpuNanos() / GIGA));
        return node;
      } catch (IOException e) {
        node.close();
        throw e;
      }
    }
  }

  private static List<Measurement> run(AgentStarter starter, long idleSeconds)
      throws IOException, InterruptedException {
    List<Measurement> results = new ArrayList<>();
    Path data = starter.swarm.dataDir(starter.name);
    Path index = new NodeFolders(data).taskStateCache();
    Files.deleteIfExists(index);
    FolderRemoval.remove(TaskIndexFile.taskFolderOf(index));
    try (FieldNode node = starter.start(WITHOUT_INDEX, results)) {
      awaitIndex(node);
      results.add(new Measurement(INDEXING, node.cpuNanos() / GIGA));
    }
    long bytes = walk(data).stream().mapToLong(file -> file.toFile().length()).sum();
    results.add(new Measurement(DISK, bytes / MEGA));
    try (FieldNode node = starter.start(START, results)) {
      results.add(
          new Measurement(STATUS, meanCpuMillis(node, () -> node.call("status", Map.of()))));
      results.add(new Measurement(TASK, meanCpuMillis(node, () -> runTask(node))));
      long before = node.cpuNanos();
      TimeUnit.SECONDS.sleep(idleSeconds);
      results.add(new Measurement(IDLE, (node.cpuNanos() - before) / MEGA / idleSeconds));
      node.heapBytes().ifPresent(heap -> results.add(new Measurement(HEAP, heap / MEGA)));
      node.addNotifyTasks(
          FieldSwarm.ABSENT_MEMBER, Collections.nCopies(TASKS_BEFORE_KILL, "unsaved"));
      node.kill();
    }
    starter.start(AFTER_KILL, results).close();
    return results;
  }

  /**
   * Waits until all tasks and the ledger hash are computed; polls rarely, because polling costs CPU
   * time.
   */
  private static void awaitIndex(FieldNode node) throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS_MAX);
    while (!node.call("overview", Map.of()).has("tasks") && System.nanoTime() < end) {
      TimeUnit.SECONDS.sleep(2);
    }
    var _ = node.tasks();
  }

  private interface Call {
    void run() throws IOException, InterruptedException;
  }

  /** Returns the mean CPU time of a call, measured after an equal number of warm-up calls. */
  private static double meanCpuMillis(FieldNode node, Call call)
      throws IOException, InterruptedException {
    long before = 0;
    for (int i = -CALLS; i < CALLS; i++) {
      before = i == 0 ? node.cpuNanos() : before;
      call.run();
    }
    return (node.cpuNanos() - before) / MEGA / CALLS;
  }

  /** Adds a task, waits until it is done, and has the ledger hash computed. */
  private static void runTask(FieldNode node) throws IOException, InterruptedException {
    Map<String, Object> task = Map.of("action", "notify", "params", Map.of("text", "new"));
    Map<String, Object> id = Map.of("id", node.call("task.add", task).text("id"));
    Wait.until(
        "a task is done",
        WAIT_MILLIS_MAX,
        () -> node.call("task.show", id).as(TaskShow.class).row().status() == ReportedStatus.DONE);
    node.call("status", Map.of());
  }
}
