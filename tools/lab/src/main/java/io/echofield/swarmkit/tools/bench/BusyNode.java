package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.CoreShare;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Measures the cost of many waiting tasks. Each task requires a label that no node has, so every
 * node must keep tracking it.
 */
final class BusyNode implements Benchmark {
  private static final String HOLDER = "holder";
  private static final String JOINER = "joiner";
  private static final int FEW_TASKS = 7;

  private static final BenchParameter SIZE =
      new BenchParameter("tasks", "number of tasks on the largest node", 100_000, 100, 100_000);
  private static final BenchParameter SECONDS =
      new BenchParameter("seconds", "measurement time in seconds", 60, 1, 3_600);

  @Override
  public String name() {
    return "busy-node";
  }

  @Override
  public String description() {
    return "Idle CPU time, RAM and search time of nodes with few and with many open tasks."
        + " Also the longest step and status call on a quarter of a core while a new node"
        + " syncs.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(SIZE, SECONDS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    int tasksMax = values.getInt(SIZE);
    SortedMap<Integer, FieldSwarm> swarms = new TreeMap<>();
    for (int tasks : new TreeSet<>(List.of(FEW_TASKS, tasksMax / 100, tasksMax / 10, tasksMax))) {
      swarms.put(tasks, createSwarm(Files.createDirectory(folder.resolve("with-" + tasks)), tasks));
    }
    IdleNodes idle = new IdleNodes(HOLDER, swarms, values.getInt(SECONDS));
    ThrottledJoin join = new ThrottledJoin(HOLDER, JOINER, swarms.get(tasksMax));
    List<Trial> trials = new ArrayList<>();
    List<BenchTarget> targets = new ArrayList<>(idle.targets());
    for (Build build : Build.all()) {
      trials.add(new Trial(IdleNodes.WORKLOAD, build.side(), where -> idle.run(build)));
    }
    if (!CoreShare.isSupported()) {
      Map<String, String> missing = Map.of(ThrottledJoin.WORKLOAD, "needs root and cgroup v1");
      return new Plan(0, trials, targets, Map.of(), missing, List.of());
    }
    for (Build build : Build.all()) {
      trials.add(new Trial(ThrottledJoin.WORKLOAD, build.side(), where -> join.run(build)));
    }
    targets.addAll(ThrottledJoin.targets());
    return new Plan(0, trials, targets, Map.of());
  }

  private static FieldSwarm createSwarm(Path folder, int tasks)
      throws IOException, InterruptedException {
    FieldSwarm swarm = FieldSwarm.create(folder, List.of(HOLDER, JOINER));
    try (FieldNode holder = swarm.start(HOLDER)) {
      holder.addNotifyTasks(
          Map.of("labels", Map.of("site", "far")),
          IntStream.range(0, tasks).mapToObj(i -> "check pump " + i).toList());
    }
    return swarm;
  }
}
