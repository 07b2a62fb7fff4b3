package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.SerfAgent;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Measures how soon all other agents detect a failed agent, compared with Serf. */
final class DetectKill implements Benchmark {
  static final Metric DETECTION_TIME = new Metric("shown by all others", "s", LOWER);

  private static final String KILLED = "kill -9";
  private static final String SILENCED = "silent black hole";
  private static final double GOAL_SECONDS = 1;
  private static final long DETECTION_MILLIS_MAX = 120_000;

  private static final BenchParameter AGENTS =
      new BenchParameter("agents", "number of agents per system", 16, 3, 100);

  @Override
  public String name() {
    return "detect-kill";
  }

  @Override
  public String description() {
    return "Time until all other agents detect that one was killed or that its packets are"
        + " dropped, compared with Serf.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(AGENTS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    List<String> names = IntStream.range(0, values.getInt(AGENTS)).mapToObj(i -> "n" + i).toList();
    boolean serf = SerfAgent.isInstalled();
    Fleets fleets = Fleets.start(folder, names, names, serf);
    List<Trial> trials = new ArrayList<>();
    for (String workload : List.of(KILLED, SILENCED)) {
      fleets
          .bySide()
          .forEach((side, fleet) ->
              trials.add(
                  new Trial(
                      workload,
                      side,
                      _ -> measureDetection(fleet, names, workload.equals(SILENCED)))));
    }
    Series silenced = new Series(SILENCED, Trial.OURS, DETECTION_TIME);
    List<BenchTarget> targets = new ArrayList<>();
    targets.add(BenchTarget.absolute(GOAL_SECONDS, new Series(KILLED, Trial.OURS, DETECTION_TIME)));
    if (serf) {
      targets.add(
          BenchTarget.relative(1, silenced, new Series(SILENCED, SerfFleet.SIDE, DETECTION_TIME)));
    }
    return fleets.plan(trials, targets);
  }

  /**
   * Kills or silences the last agent, and restarts it when all others have detected the failure.
   */
  private static List<Measurement> measureDetection(
      Fleet fleet, List<String> names, boolean silently) throws IOException, InterruptedException {
    List<String> others = names.subList(0, names.size() - 1);
    String lost = names.getLast();
    long start = System.nanoTime();
    if (silently) {
      fleet.silence(lost);
    } else {
      fleet.kill(lost);
    }
    for (String other : others) {
      Wait.until(
          other + " shows that " + lost + " is gone",
          DETECTION_MILLIS_MAX,
          () -> !fleet.showsAlive(other, List.of(lost)));
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    if (silently) {
      fleet.kill(lost);
    }
    fleet.start(lost);
    for (String name : names) {
      Wait.until(
          name + " knows all members",
          Fleet.DISCOVERY_MILLIS_MAX,
          () -> fleet.showsAlive(name, names));
    }
    return List.of(new Measurement(DETECTION_TIME, seconds));
  }
}
