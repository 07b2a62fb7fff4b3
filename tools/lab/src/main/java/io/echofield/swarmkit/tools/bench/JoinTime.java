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

/** Measures how soon a new agent knows all members, compared with Serf. */
final class JoinTime implements Benchmark {
  /** Time from the start of the agent's process until it knows all members. */
  static final Metric DISCOVERY_TIME = new Metric("all members known", "s", LOWER);

  /** Time from the start of the agent's process until it answers calls. */
  static final Metric START_TIME = new Metric("agent answers", "s", LOWER);

  private static final String WORKLOAD = "join";
  private static final double GOAL_SECONDS = 1.5;

  private static final BenchParameter AGENTS =
      new BenchParameter("agents", "number of existing agents per system", 16, 2, 100);

  /**
   * Number of identities that join in turn, so that the members have not seen the joining one
   * recently.
   */
  private static final int NEWCOMERS = 10;

  @Override
  public String name() {
    return "join";
  }

  @Override
  public String description() {
    return "Time from starting a new agent until it sees all members, compared with Serf.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(AGENTS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    List<String> names = IntStream.range(0, values.getInt(AGENTS)).mapToObj(i -> "n" + i).toList();
    List<String> newcomers = IntStream.range(0, NEWCOMERS).mapToObj(i -> "new" + i).toList();
    List<String> all = new ArrayList<>(names);
    all.addAll(newcomers);
    Fleets fleets = Fleets.start(folder, names, all, SerfAgent.isInstalled());
    List<Trial> trials = new ArrayList<>();
    fleets
        .bySide()
        .forEach((side, fleet) -> {
          List<String> turns = new ArrayList<>(newcomers);
          trials.add(
              new Trial(
                  WORKLOAD,
                  side,
                  _ -> {
                    String next = turns.removeFirst();
                    turns.add(next);
                    return join(fleet, next, names);
                  }));
        });
    Series ours = new Series(WORKLOAD, Trial.OURS, DISCOVERY_TIME);
    return fleets.plan(trials, List.of(BenchTarget.absolute(GOAL_SECONDS, ours)));
  }

  private static List<Measurement> join(Fleet fleet, String name, List<String> members)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    fleet.start(name);
    double started = (System.nanoTime() - start) / 1e9;
    Wait.until(
        name + " knows all members",
        Fleet.DISCOVERY_MILLIS_MAX,
        () -> fleet.showsAlive(name, members));
    double known = (System.nanoTime() - start) / 1e9;
    fleet.reset(name);
    return List.of(new Measurement(DISCOVERY_TIME, known), new Measurement(START_TIME, started));
  }
}
