package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.MeasuredProgram;
import io.echofield.swarmkit.tools.field.MonitAgent;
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
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Measures RAM and CPU time of idle programs with default settings, all at the same time. */
final class Footprint implements Benchmark {
  private static final Metric RAM = new Metric("RAM", "MB", LOWER);
  private static final Metric CPU = new Metric("CPU time", "s a minute", LOWER);

  private static final String NODE = "idle node";
  private static final String WITH_BROKER = "idle node with its broker";
  private static final double GOAL_MEGABYTES = 64;
  private static final int HEALTH_SECONDS = 30;

  private static final BenchParameter SECONDS =
      new BenchParameter("seconds", "seconds of warming up, and as many measured", 120, 1, 3_600);

  private record Side(String workload, String name, MeasuredProgram program) {}

  @Override
  public String name() {
    return "footprint";
  }

  @Override
  public String measures() {
    return "RAM and CPU time of an idle node with an MQTT link and a peer, and of one that runs the"
        + " embedded broker, beside Monit, Serf and mosquitto.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(SECONDS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    FieldSwarm swarm = FieldSwarm.make(folder, List.of("base", "van"));
    String address = "127.0.0.1:" + FreePort.find();
    List<Side> sides = new ArrayList<>();
    Map<String, String> missing = new TreeMap<>();
    FieldNode base = swarm.start("base", List.of("--broker", address));
    FieldNode van = swarm.start("van", List.of("--link", "mqtt://" + address + "?swarm=true"));
    sides.add(new Side(NODE, Trial.OURS, van));
    if (MonitAgent.isHere()) {
      sides.add(new Side(NODE, MonitAgent.PROGRAM, MonitAgent.start(folder, HEALTH_SECONDS)));
    } else {
      missing.putAll(MonitAgent.MISSING);
    }
    List<AutoCloseable> helpers = new ArrayList<>();
    if (SerfAgent.isHere()) {
      SerfFleet serf = new SerfFleet(folder);
      helpers.add(serf);
      serf.startAll(List.of("base", "van"));
      sides.add(new Side(NODE, SerfFleet.SIDE, serf.agents().get(1)));
    } else {
      missing.putAll(SerfFleet.MISSING);
    }
    sides.add(new Side(WITH_BROKER, Trial.OURS, base));
    if (FieldBroker.hasMosquitto()) {
      sides.add(new Side(WITH_BROKER, "mosquitto", FieldBroker.mosquitto(folder)));
    } else {
      missing.put("mosquitto", "cannot be started; install it: apt-get install mosquitto");
    }
    sides.forEach(side -> helpers.add(side.program()));
    Wait.until("van reaches base", Fleet.KNOWN_MILLIS_MAX, () -> van.reaches("base"));
    int seconds = values.getInt(SECONDS);
    TimeUnit.SECONDS.sleep(seconds);
    BenchTarget small = BenchTarget.number(GOAL_MEGABYTES, new Series(NODE, Trial.OURS, RAM));
    return new Plan(0, trials(sides, seconds), List.of(small), Map.of(), missing, helpers);
  }

  /** The first trial of each round measures all sides. */
  private static List<Trial> trials(List<Side> sides, int seconds) {
    List<List<Measurement>> round = new ArrayList<>();
    List<Trial> trials = new ArrayList<>();
    for (Side side : sides) {
      int index = trials.size();
      Trial.Work work =
          unused -> {
            if (index == 0) {
              round.clear();
              round.addAll(measure(sides, seconds));
            }
            return round.get(index);
          };
      trials.add(new Trial(side.workload(), side.name(), work));
    }
    return trials;
  }

  private static List<List<Measurement>> measure(List<Side> sides, int seconds)
      throws IOException, InterruptedException {
    List<Long> before = new ArrayList<>();
    for (Side side : sides) {
      before.add(side.program().cpuNanos());
    }
    TimeUnit.SECONDS.sleep(seconds);
    List<List<Measurement>> all = new ArrayList<>();
    for (Side side : sides) {
      Measurement ram = new Measurement(RAM, side.program().residentBytes() / IdleNodes.MEGABYTE);
      long nanos = side.program().cpuNanos() - before.get(all.size());
      // The CPU time of the embedded broker's process is not in that of its agent.
      all.add(
          side.workload().equals(NODE)
              ? List.of(ram, new Measurement(CPU, nanos / 1e9 * 60 / seconds))
              : List.of(ram));
    }
    return all;
  }
}
