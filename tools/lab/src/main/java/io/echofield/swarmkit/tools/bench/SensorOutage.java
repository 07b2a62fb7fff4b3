package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures collected MQTT messages beside a mosquitto bridge. */
final class SensorOutage implements Benchmark {
  private static final BenchParameter MESSAGES =
      new BenchParameter("messages", "messages during the outage", 100_000, 100, 100_000);
  private static final BenchParameter AUTOSAVE =
      new BenchParameter("autosave-seconds", "how often the bridge saves its queue", 10, 1, 1_800);
  private static final BenchParameter LATE_KILLS =
      new BenchParameter("late-kills", "1 adds a run with kills while catching up", 0, 0, 1);
  private static final String BRIDGE = "mosquitto bridge";
  private static final double BYTES_GOAL = 0.5;

  @Override
  public String name() {
    return "sensors";
  }

  @Override
  public String description() {
    return "Lost and repeated MQTT messages, traffic, time to catch up and disk writes after an"
        + " outage with kill -9 on both ends, compared with a persistent mosquitto bridge.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(MESSAGES, AUTOSAVE, LATE_KILLS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    TutorialSwarm swarm = TutorialSwarm.create(folder, Build.current(), List.of(AgentPair.VAN));
    List<Trial> trials = new ArrayList<>();
    List<BenchTarget> targets = new ArrayList<>();
    for (boolean late : values.get(LATE_KILLS) > 0 ? List.of(false, true) : List.of(false)) {
      String workload = late ? "kills while catching up" : "kills during the outage";
      int count = values.getInt(MESSAGES);
      trials.add(
          new Trial(
              workload,
              Trial.OURS,
              home -> SensorRun.measure(new AgentRelay(swarm, home), count, late)));
      trials.add(
          new Trial(
              workload,
              BRIDGE,
              home ->
                  SensorRun.measure(new BridgeRelay(home, values.getInt(AUTOSAVE)), count, late)));
      targets.add(BenchTarget.absolute(0, new Series(workload, Trial.OURS, SensorRun.LOST)));
      targets.add(
          BenchTarget.relative(
              BYTES_GOAL,
              new Series(workload, Trial.OURS, SensorRun.BYTES),
              new Series(workload, BRIDGE, SensorRun.BYTES)));
    }
    return new Plan(0, trials, targets, Map.of(), Map.of(), List.of());
  }
}
