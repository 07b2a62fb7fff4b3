package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.FieldNode;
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
import java.util.List;
import java.util.Map;

/** Measures how soon after its start an agent with many tasks answers. */
final class FirstAnswer implements Benchmark {
  /** Time to the first answer, from the moment when the agent accepts calls. */
  static final Metric ANSWER = new Metric("first answer", "s", LOWER);

  /** Time to the first answer, from the start of the process. */
  static final Metric START = new Metric("start to answer", "s", LOWER);

  private static final double NANOS_PER_SECOND = 1e9;

  private static final List<String> CALLS = List.of("status", "task.list");

  @Override
  public String name() {
    return "start-50k";
  }

  @Override
  public String description() {
    return "Time until an agent with many tasks first responds to status and task list,"
        + " after a clean stop and after kill -9.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(ManyTasks.SIZE);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    ManyTasks tasks = ManyTasks.create(folder, values.getInt(ManyTasks.SIZE));
    List<Trial> trials = new ArrayList<>();
    List<BenchTarget> targets = new ArrayList<>();
    for (String call : CALLS) {
      for (boolean kill : List.of(false, true)) {
        String workload = call + (kill ? " after kill -9" : " after a stop");
        trials.add(new Trial(workload, Trial.OURS, _ -> start(tasks, call, kill)));
        targets.add(BenchTarget.absolute(1, new Series(workload, Trial.OURS, ANSWER)));
      }
    }
    return new Plan(0, trials, targets, Map.of());
  }

  private static List<Measurement> start(ManyTasks tasks, String call, boolean kill)
      throws IOException, InterruptedException {
    if (kill) {
      tasks.start().kill();
    }
    long start = System.nanoTime();
    try (FieldNode node = tasks.start()) {
      long listening = System.nanoTime();
      node.call(call, Map.of());
      long answered = System.nanoTime();
      return List.of(
          new Measurement(ANSWER, (answered - listening) / NANOS_PER_SECOND),
          new Measurement(START, (answered - start) / NANOS_PER_SECOND));
    }
  }
}
