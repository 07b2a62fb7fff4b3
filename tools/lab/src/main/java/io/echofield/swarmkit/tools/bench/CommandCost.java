package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.MeasuredProgram;
import io.echofield.swarmkit.tools.field.MonitAgent;
import io.echofield.swarmkit.tools.field.RepeatedCommand;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Measures the commands that monitoring repeats, and the disk space of an installation. */
final class CommandCost implements Benchmark {
  private static final Metric CPU = new Metric("CPU time with the agent's", "ms", LOWER);
  private static final Metric ELAPSED = new Metric("elapsed", "ms", LOWER);
  private static final Metric RAM = new Metric("RAM after the commands", "MB", LOWER);
  private static final Metric DISK = new Metric("jars and class archives", "MB", LOWER);

  private static final BenchParameter RUNS =
      new BenchParameter("runs", "runs of each command in a round", 10, 1, 10_000);

  /** The last one always starts Java. */
  private static final List<String> COMMANDS =
      List.of("status", "check health", "node list", "task list", "ledger hash");

  private static final String NODE = "van";
  private static final int TASKS = 20;
  private static final int HEALTH_SECONDS = 30;

  @Override
  public String name() {
    return "commands";
  }

  @Override
  public String description() {
    return "CPU time of status and other commands for a running node, compared with monit status,"
        + " and the disk space of an installation.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(RUNS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    int runs = values.getInt(RUNS);
    List<MeasuredProgram> started = new ArrayList<>();
    List<Trial> trials = new ArrayList<>();
    boolean hasMonit = MonitAgent.isInstalled();
    try {
      if (hasMonit) {
        MonitAgent monit = MonitAgent.startWithSocket(folder, HEALTH_SECONDS);
        started.add(monit);
        trials.add(
            new Trial("status", MonitAgent.PROGRAM, _ -> measure(monit.status(), monit, runs)));
      }
      for (Build build : Build.all()) {
        Path home = Files.createTempDirectory(folder, "node");
        build.awaitClassArchive(home);
        FieldSwarm swarm = FieldSwarm.create(home, List.of(NODE)).withBuild(build);
        FieldNode node = swarm.start(NODE);
        started.add(node);
        node.addNotifyTasks(NODE, IntStream.range(0, TASKS).mapToObj(i -> "task " + i).toList());
        for (String line : COMMANDS) {
          RepeatedCommand command = swarm.command(List.of(line.split(" ")));
          trials.add(new Trial(line, build.side(), _ -> measure(command, node, runs)));
        }
        trials.add(new Trial("the node", build.side(), _ -> sizes(build, home, node)));
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      started.forEach(MeasuredProgram::close);
      throw e;
    }
    trials.sort(
        Comparator.comparing(Trial::workload)
            .thenComparing(trial -> !trial.side().equals(Trial.OURS)));
    Map<String, String> missing = hasMonit ? Map.of() : MonitAgent.MISSING;
    return new Plan(1, trials, List.of(), Map.of(), missing, List.copyOf(started));
  }

  private static List<Measurement> measure(RepeatedCommand command, MeasuredProgram agent, int runs)
      throws IOException, InterruptedException {
    long beforeNanos = agent.cpuNanos();
    RepeatedCommand.Times times = command.run(runs);
    double agentMillis = (agent.cpuNanos() - beforeNanos) / 1e6 / runs;
    return List.of(
        new Measurement(CPU, times.cpuMillis() + agentMillis),
        new Measurement(ELAPSED, times.elapsedMillis()));
  }

  private static List<Measurement> sizes(Build build, Path home, FieldNode node)
      throws IOException {
    Path bin = build.launcher().getParent();
    Path cache = home.resolve(".cache/echofield");
    Path archives = Files.isDirectory(cache) ? cache : bin.resolveSibling("cds");
    long diskBytes = bytes(bin.resolveSibling("lib"), "*.jar") + bytes(archives, "*.jsa");
    return List.of(
        new Measurement(RAM, node.residentBytes() / IdleNodes.MEGABYTE),
        new Measurement(DISK, diskBytes / 1e6));
  }

  private static long bytes(Path folder, String glob) throws IOException {
    long bytes = 0;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
      for (Path file : files) {
        bytes += Files.size(file);
      }
    }
    return bytes;
  }
}
