package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.feature.retention.ArchiveFolder;
import io.echofield.swarmkit.feature.retention.KeepPoll;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.machine.network.TcpProxy;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Measures an agent that has processed years of tasks and retains only the newest, and a new member
 * that joins it.
 */
final class ForgettingLedger implements Benchmark {
  private static final Metric START = new Metric("start", "CPU s", LOWER);
  private static final Metric HEAP = new Metric("heap", "MB", LOWER);
  private static final Metric DISK = new Metric("disk", "MB", LOWER);
  private static final Metric ARCHIVE = new Metric("archive of the base", "MB", LOWER);
  private static final Metric JOIN = new Metric("a new member, until equal", "CPU s", LOWER);
  private static final Metric RECEIVED = new Metric("a new member receives", "MB", LOWER);

  private static final BenchParameter TASKS =
      new BenchParameter(
          "tasks",
          "total number of finished tasks; the swarm keeps one in 20",
          2_000_000,
          4_000,
          50_000_000);

  /** Measurements are taken when the task count reaches the total divided by each of these. */
  private static final List<Integer> DIVISORS = List.of(8, 4, 2, 1);

  private static final int KEEP_DIVISOR = 20;
  private static final double FACTOR_MAX = 1.5;
  private static final long WAIT_MILLIS_MAX = 3_600_000;
  private static final long POLL_MILLIS = 1_000;
  private static final long IDLE_NANOS_MAX = 100_000_000;
  private static final String BASE = "base";
  private static final String JOINER = "joiner";
  private static final double MEGA = 1e6;
  private static final double GIGA = 1e9;

  @Override
  public String name() {
    return "years-keep";
  }

  @Override
  public String description() {
    return "Startup time, heap and disk use of a base that keeps one in 20 finished tasks,"
        + " as their number grows eightfold. Also CPU time and traffic of a new member.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(TASKS);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int totalTasks = values.getInt(TASKS);
    AtomicReference<AgingSwarm> agingSwarm = new AtomicReference<>();
    List<Trial> trials = new ArrayList<>();
    for (int part : DIVISORS) {
      trials.add(
          new Trial(
              workload(totalTasks / part),
              Trial.OURS,
              where -> {
                if (part == DIVISORS.getFirst()) {
                  agingSwarm.set(new AgingSwarm(folder.resolve("swarm"), totalTasks));
                }
                agingSwarm.get().growTo(totalTasks / part);
                return agingSwarm.get().measure(where);
              }));
    }
    List<BenchTarget> targets =
        Stream.of(START, HEAP, DISK, JOIN, RECEIVED)
            .map(metric ->
                BenchTarget.relative(
                    FACTOR_MAX,
                    new Series(workload(totalTasks), Trial.OURS, metric),
                    new Series(workload(totalTasks / DIVISORS.getFirst()), Trial.OURS, metric)))
            .toList();
    return new Plan(0, trials, targets, Map.of("broker", FieldBroker.availableKind()));
  }

  private static String workload(int tasks) {
    return tasks + " tasks";
  }

  /**
   * A swarm whose base is given tasks while it is stopped, and removes old ones by normal retention
   * while it runs.
   */
  private static final class AgingSwarm {
    private final FieldSwarm swarm;
    private final FinishedTaskLoad load;
    private final int retainedTasks;
    private int tasks;

    AgingSwarm(Path folder, int totalTasks) throws Exception {
      FolderRemoval.remove(folder);
      this.swarm = FieldSwarm.create(Files.createDirectory(folder), List.of(BASE, JOINER), true);
      this.load = new FinishedTaskLoad(swarm.identity(FieldSwarm.ABSENT_MEMBER), totalTasks);
      this.retainedTasks = totalTasks / KEEP_DIVISOR;
      try (FieldBroker broker = swarm.startBroker();
          FieldNode base = swarm.start(BASE, broker.linkFlags(broker.port()));
          FieldNode joiner = swarm.start(JOINER, broker.linkFlags(broker.port()))) {
        base.call("swarm.keep", Map.of("tasks", retainedTasks));
        Wait.until(
            joiner.name() + " has answered",
            WAIT_MILLIS_MAX,
            () -> base.call("swarm.keep", Map.of()).docs("waiting_for").size() == 1);
        Map<String, Object> question = Map.of("action", KeepPoll.TYPE.action().text());
        String id = base.call("task.list", question).docs("tasks").getFirst().text("id");
        load.queueNote(new TaskId(Bytes.ofHex(id)).key(), KeepPoll.ANSWER);
      }
    }

    void growTo(int total) throws Exception {
      // The new member verifies the signatures of the retained tasks.
      load.signFrom(total - retainedTasks - retainedTasks / 4);
      while (tasks < total) {
        tasks = Math.min(total, tasks + 5 * retainedTasks / 2);
        load.growTo(tasks, new NodeFolders(swarm.dataDir(BASE)).store(), new LinkName("none"));
        try (FieldNode base = swarm.withFastJvm().start(BASE)) {
          await(
              "the base has removed its old tasks",
              () ->
                  base.call("swarm.keep", Map.of()).number("tasks")
                          < retainedTasks + retainedTasks / 4
                      && isSettled(base));
        }
      }
    }

    /**
     * Whether the node uses almost no CPU time, which shows that it has finished indexing, removing
     * and merging.
     */
    private static boolean isSettled(FieldNode node) throws IOException, InterruptedException {
      long before = node.cpuNanos();
      TimeUnit.MILLISECONDS.sleep(2 * POLL_MILLIS);
      return node.cpuNanos() - before < IDLE_NANOS_MAX;
    }

    /** Waits for a condition. Polls rarely, because each poll costs the agents CPU time. */
    private static void await(String description, Callable<Boolean> condition) throws Exception {
      for (long waited = 0; !condition.call(); waited += POLL_MILLIS) {
        if (waited > WAIT_MILLIS_MAX) {
          throw new IOException("timed out waiting until " + description);
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    }

    List<Measurement> measure(Path folder) throws Exception {
      List<Measurement> results = new ArrayList<>();
      swarm.wipeData(JOINER);
      try (FieldBroker broker = FieldBroker.mosquitto(folder);
          TcpProxy proxy = TcpProxy.to(broker.port());
          FieldNode base = swarm.start(BASE, broker.linkFlags(broker.port()))) {
        base.call("status", Map.of());
        results.add(new Measurement(START, base.cpuNanos() / GIGA));
        var _ = base.tasks();
        base.heapBytes().ifPresent(heap -> results.add(new Measurement(HEAP, heap / MEGA)));
        try (FieldNode joiner = swarm.start(JOINER, broker, proxy)) {
          await(
              "both nodes have converged",
              () -> FieldNode.haveSameEntries(joiner, base) && joiner.tasks().equals(base.tasks()));
          results.add(new Measurement(JOIN, joiner.cpuNanos() / GIGA));
          results.add(new Measurement(RECEIVED, proxy.bytesFromTarget() / MEGA));
        }
      }
      long archive = folderBytes(ArchiveFolder.pathIn(swarm.dataDir(BASE)));
      results.add(new Measurement(DISK, (folderBytes(swarm.dataDir(BASE)) - archive) / MEGA));
      results.add(new Measurement(ARCHIVE, archive / MEGA));
      return results;
    }

    private static long folderBytes(Path folder) throws IOException {
      try (Stream<Path> files = Files.walk(folder)) {
        return files
            .filter(file -> !file.endsWith(".reserve"))
            .mapToLong(file -> file.toFile().length())
            .sum();
      }
    }
  }
}
