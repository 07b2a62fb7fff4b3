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
          "finished tasks in all; the swarm keeps a twentieth",
          2_000_000,
          4_000,
          50_000_000);

  /** Measurements are taken when the task count reaches the total divided by each of these. */
  private static final List<Integer> DIVISORS = List.of(8, 4, 2, 1);

  private static final int KEEP_DIVISOR = 20;
  private static final double FACTOR_MAX = 1.5;
  private static final long WAIT_MILLIS_MAX = 3_600_000;
  private static final long LOOK_MILLIS = 1_000;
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
  public String measures() {
    return "A base that keeps a twentieth of many finished tasks, after an eighth to all of them: its"
        + " start, heap and disk, and CPU time and bytes of a new member.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(TASKS);
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    int all = values.getInt(TASKS);
    AtomicReference<Years> years = new AtomicReference<>();
    List<Trial> trials = new ArrayList<>();
    for (int part : DIVISORS) {
      trials.add(
          new Trial(
              workload(all / part),
              Trial.OURS,
              where -> {
                if (part == DIVISORS.get(0)) {
                  years.set(new Years(folder.resolve("swarm"), all));
                }
                years.get().growTo(all / part);
                return years.get().measure(where);
              }));
    }
    List<BenchTarget> targets =
        Stream.of(START, HEAP, DISK, JOIN, RECEIVED)
            .map(
                metric ->
                    BenchTarget.times(
                        FACTOR_MAX,
                        new Series(workload(all), Trial.OURS, metric),
                        new Series(workload(all / DIVISORS.get(0)), Trial.OURS, metric)))
            .toList();
    return new Plan(0, trials, targets, Map.of("broker", FieldBroker.kindHere()));
  }

  private static String workload(int tasks) {
    return tasks + " tasks";
  }

  /**
   * A swarm whose base is given tasks while it is stopped, and removes old ones by normal retention
   * while it runs.
   */
  private static final class Years {
    private final FieldSwarm swarm;
    private final FinishedTaskLoad load;
    private final int keep;
    private int tasks;

    Years(Path folder, int all) throws Exception {
      FolderRemoval.remove(folder);
      this.swarm = FieldSwarm.make(Files.createDirectory(folder), List.of(BASE, JOINER), true);
      this.load = new FinishedTaskLoad(swarm.identity(FieldSwarm.ABSENT), all);
      this.keep = all / KEEP_DIVISOR;
      try (FieldBroker broker = swarm.broker();
          FieldNode base = swarm.start(BASE, broker.linkFlags(broker.port()));
          FieldNode joiner = swarm.start(JOINER, broker.linkFlags(broker.port()))) {
        base.ask("swarm.keep", Map.of("tasks", keep));
        Wait.until(
            joiner.name() + " has answered",
            WAIT_MILLIS_MAX,
            () -> base.ask("swarm.keep", Map.of()).docs("waiting_for").size() == 1);
        Map<String, Object> question = Map.of("action", KeepPoll.TYPE.action().text());
        String id = base.ask("task.list", question).docs("tasks").get(0).text("id");
        load.note(new TaskId(Bytes.ofHex(id)).key(), KeepPoll.ANSWER);
      }
    }

    void growTo(int total) throws Exception {
      // The new member verifies the signatures of the retained tasks.
      load.signFrom(total - keep - keep / 4);
      while (tasks < total) {
        tasks = Math.min(total, tasks + 5 * keep / 2);
        load.growTo(tasks, new NodeFolders(swarm.dataDir(BASE)).store(), new LinkName("none"));
        try (FieldNode base = swarm.hurried().start(BASE)) {
          await(
              "the base has removed its old tasks",
              () ->
                  base.ask("swarm.keep", Map.of()).number("tasks") < keep + keep / 4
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
      TimeUnit.MILLISECONDS.sleep(2 * LOOK_MILLIS);
      return node.cpuNanos() - before < IDLE_NANOS_MAX;
    }

    /** Waits for a condition. Polls rarely, because each poll costs the agents CPU time. */
    private static void await(String what, Callable<Boolean> holds) throws Exception {
      for (long waited = 0; !holds.call(); waited += LOOK_MILLIS) {
        if (waited > WAIT_MILLIS_MAX) {
          throw new IOException("timed out waiting until " + what);
        }
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
    }

    List<Measurement> measure(Path folder) throws Exception {
      List<Measurement> results = new ArrayList<>();
      swarm.forget(JOINER);
      try (FieldBroker broker = FieldBroker.mosquitto(folder);
          TcpProxy cable = TcpProxy.to(broker.port());
          FieldNode base = swarm.start(BASE, broker.linkFlags(broker.port()))) {
        base.ask("status", Map.of());
        results.add(new Measurement(START, base.cpuNanos() / GIGA));
        FieldNode.Tasks unused = base.tasks();
        base.heapBytes().ifPresent(heap -> results.add(new Measurement(HEAP, heap / MEGA)));
        try (FieldNode joiner = swarm.start(JOINER, broker, cable)) {
          await(
              "both nodes have converged",
              () -> FieldNode.same(joiner, base) && joiner.tasks().equals(base.tasks()));
          results.add(new Measurement(JOIN, joiner.cpuNanos() / GIGA));
          results.add(new Measurement(RECEIVED, cable.bytesBack() / MEGA));
        }
      }
      long archive = bytes(ArchiveFolder.pathIn(swarm.dataDir(BASE)));
      results.add(new Measurement(DISK, (bytes(swarm.dataDir(BASE)) - archive) / MEGA));
      results.add(new Measurement(ARCHIVE, archive / MEGA));
      return results;
    }

    private static long bytes(Path folder) throws IOException {
      try (Stream<Path> files = Files.walk(folder)) {
        return files.mapToLong(file -> file.toFile().length()).sum();
      }
    }
  }
}
