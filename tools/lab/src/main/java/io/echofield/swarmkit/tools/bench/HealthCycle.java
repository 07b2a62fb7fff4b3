package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.MeasuredProgram;
import io.echofield.swarmkit.tools.field.MonitAgent;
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
import java.util.concurrent.TimeUnit;

/** Measures what health checks cost, compared with Monit and the same three checks. */
final class HealthCycle implements Benchmark {
  /** CPU time of the entire process per health cycle, including its other work. */
  static final Metric CPU = new Metric("processor time of a cycle", "ms", LOWER);

  private static final String WORKLOAD = "disk, load and memory, once a second";
  private static final double GOAL_MILLIS = 5;
  private static final double NANOS_PER_MILLI = 1e6;

  private static final BenchParameter CYCLES =
      new BenchParameter("cycles", "number of health cycles to measure", 30, 5, 3_600);

  /** Number of warm-up cycles. Java compiles much of the code only after hundreds more. */
  private static final int WARM_CYCLES = 60;

  @Override
  public String name() {
    return "health-cycle";
  }

  @Override
  public String description() {
    return "CPU time per health check cycle of an idle agent, compared with Monit.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(CYCLES);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    int cycles = values.getInt(CYCLES);
    List<Trial> trials = new ArrayList<>();
    List<AutoCloseable> helpers = new ArrayList<>();
    for (Build build : Build.all()) {
      FieldSwarm swarm =
          FieldSwarm.create(Files.createTempDirectory(folder, "swarm"), List.of("a"));
      FieldNode node = swarm.withBuild(build).start("a", List.of("--health-interval", "1s"));
      helpers.add(node);
      trials.add(new Trial(WORKLOAD, build.side(), _ -> measure(node, cycles)));
    }
    Series ours = new Series(WORKLOAD, Trial.OURS, CPU);
    List<BenchTarget> targets = new ArrayList<>(List.of(BenchTarget.absolute(GOAL_MILLIS, ours)));
    boolean withMonit = MonitAgent.isInstalled();
    if (withMonit) {
      MonitAgent monit = MonitAgent.start(folder, 1);
      helpers.add(monit);
      trials.add(new Trial(WORKLOAD, MonitAgent.PROGRAM, _ -> measure(monit, cycles)));
    }
    TimeUnit.SECONDS.sleep(WARM_CYCLES);
    return new Plan(
        0, trials, targets, Map.of(), withMonit ? Map.of() : MonitAgent.MISSING, helpers);
  }

  private static List<Measurement> measure(MeasuredProgram program, int cycles)
      throws IOException, InterruptedException {
    long before = program.cpuNanos();
    TimeUnit.SECONDS.sleep(cycles);
    return List.of(new Measurement(CPU, (program.cpuNanos() - before) / NANOS_PER_MILLI / cycles));
  }
}
