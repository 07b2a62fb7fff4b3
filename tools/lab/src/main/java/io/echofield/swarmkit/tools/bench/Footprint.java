package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.CountedDisk;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.MeasuredProgram;
import io.echofield.swarmkit.tools.field.MonitAgent;
import io.echofield.swarmkit.tools.field.SerfAgent;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Measures RAM, CPU time and disk writes of an idle base and its vans, set up as in the tutorial.
 * All builds and baselines run at the same time.
 */
final class Footprint implements Benchmark {
  private static final Metric RAM = new Metric("RAM", "MB", LOWER);
  private static final Metric CPU = new Metric("CPU time", "s a minute", LOWER);
  private static final Metric COMPILER_CPU = new Metric("of that compiling", "s a minute", LOWER);
  private static final Metric DISK_BYTES = new Metric("written to disk", "MB a day", LOWER);
  private static final Metric FLUSHES = new Metric("flushes", "a day", LOWER);

  private static final String NODE = "idle node";
  private static final String WITH_BROKER = "idle node with its broker";
  private static final String AGENT = "the base's agent";
  private static final String BROKER = "the base's broker";
  private static final String DISK_WRITES = "disk writes";
  private static final List<String> VANS = List.of("van-1", "van-2");

  private static final double NODE_GOAL_MEGABYTES = 88;
  private static final double WITH_BROKER_GOAL_MEGABYTES = 215;
  private static final int HEALTH_SECONDS = 30;

  /** Warm-up time. A node reduces its activity after two minutes of contact with its peers. */
  private static final BenchParameter WARM_UP =
      new BenchParameter("warm-up", "seconds before the first round", 130, 0, 86_400);

  /** Duration of a round. Three rounds include a node's 10-minute periodic work exactly once. */
  private static final BenchParameter SECONDS =
      new BenchParameter("seconds", "duration of a round in seconds", 200, 1, 3_600);

  /** Reads a counter of a process or a device. */
  private interface Counter {
    long read() throws IOException, InterruptedException;
  }

  /** Takes one measurement per round. */
  private interface Meter {
    /** Starts a round, and returns the reading that ends it. */
    Reading begin() throws IOException, InterruptedException;
  }

  private interface Reading {
    Measurement end() throws IOException, InterruptedException;
  }

  private record Side(String workload, String name, List<Meter> meters) {}

  @Override
  public String name() {
    return "footprint";
  }

  @Override
  public String description() {
    return "RAM, CPU time and disk writes of an idle node, and of its base with the embedded broker,"
        + " set up as in the tutorial, compared with Monit, Serf and mosquitto.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(WARM_UP, SECONDS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    try (Testbed testbed = new Testbed(folder)) {
      for (Build build : Build.all()) {
        testbed.addSwarm(build);
      }
      testbed.addBaselines();
      TimeUnit.SECONDS.sleep(values.getInt(WARM_UP));
      return testbed.plan(values.getInt(SECONDS));
    }
  }

  /** All running processes and devices. Closing stops them, unless a plan has taken them over. */
  private static final class Testbed implements AutoCloseable {
    private final Path folder;
    private final List<Side> sides = new ArrayList<>();
    private final Map<String, String> missing = new TreeMap<>();

    /**
     * Cleanup actions, newest first, so that nodes stop before their base, and agents before their
     * disks.
     */
    private final Deque<Runnable> cleanups = new ArrayDeque<>();

    Testbed(Path folder) {
      this.folder = folder;
    }

    void addSwarm(Build build) throws IOException, InterruptedException {
      Path own = Files.createTempDirectory(folder, "swarm");
      build.awaitClassArchive(own);
      // Move the folders before the first start, or a node would mistake the moved files for a
      // restored backup.
      List<Meter> vanDisk = diskMeters(own.resolve(VANS.get(0)));
      List<Meter> baseDisk = diskMeters(own.resolve(TutorialSwarm.BASE));
      // The tutorial's "manage" includes both.
      List<String> consent = List.of("nearby", "carry");
      TutorialSwarm swarm = TutorialSwarm.create(own, build, VANS, consent);
      List<Meter> brokerDisk = diskMeters(swarm.dataDir(TutorialSwarm.BASE).resolve("broker"));
      FieldNode base = register(swarm.startBase());
      FieldNode van = register(swarm.startVan(VANS.get(0), swarm.port()));
      FieldNode other = register(swarm.startVan(VANS.get(1), swarm.port()));
      TutorialSwarm.awaitContact(base, van);
      TutorialSwarm.awaitContact(base, other);

      List<Meter> vanMeters = new ArrayList<>(resourceMeters(van::residentBytes, van::cpuNanos));
      if (build.side().equals(Trial.OURS)) {
        vanMeters.add(timeMeter(COMPILER_CPU, van::compilerNanos));
      }
      add(NODE, build, vanMeters, vanDisk);
      Counter both = () -> base.cpuNanos() + base.brokerCpuNanos();
      add(WITH_BROKER, build, resourceMeters(base::residentBytes, both), List.of());
      Counter agent = () -> base.residentBytes() - base.brokerResidentBytes();
      add(AGENT, build, resourceMeters(agent, base::cpuNanos), baseDisk);
      add(
          BROKER,
          build,
          resourceMeters(base::brokerResidentBytes, base::brokerCpuNanos),
          brokerDisk);
    }

    private void add(String workload, Build build, List<Meter> costs, List<Meter> disk) {
      List<Meter> all = new ArrayList<>(costs);
      all.addAll(disk);
      sides.add(new Side(workload, build.side(), all));
    }

    /**
     * Moves a folder to a dedicated block device and returns the device's write meters; empty if
     * the move is not possible.
     */
    private List<Meter> diskMeters(Path measuredFolder) throws InterruptedException {
      try {
        CountedDisk disk = CountedDisk.of(measuredFolder, folder);
        cleanups.push(disk::close);
        var _ = disk.writes();
        return List.of(
            new DailyRate(DISK_BYTES, () -> disk.writes().bytes(), 1e6),
            new DailyRate(FLUSHES, () -> disk.writes().flushes(), 1));
      } catch (IOException e) {
        missing.put(DISK_WRITES, "needs root, loop devices and mkfs.ext4: " + e.getMessage());
        return List.of();
      }
    }

    void addBaselines() throws IOException, InterruptedException {
      if (MonitAgent.isInstalled()) {
        MonitAgent monit = register(MonitAgent.start(folder, HEALTH_SECONDS));
        sides.add(
            new Side(
                NODE, MonitAgent.PROGRAM, resourceMeters(monit::residentBytes, monit::cpuNanos)));
      } else {
        missing.putAll(MonitAgent.MISSING);
      }
      if (SerfAgent.isInstalled()) {
        SerfFleet fleet = new SerfFleet(folder);
        cleanups.push(fleet::close);
        fleet.startAll(List.of(TutorialSwarm.BASE, VANS.get(0), VANS.get(1)));
        SerfAgent van = fleet.agents().get(1);
        sides.add(
            new Side(NODE, SerfFleet.SIDE, resourceMeters(van::residentBytes, van::cpuNanos)));
      } else {
        missing.putAll(SerfFleet.MISSING);
      }
      if (FieldBroker.hasMosquitto()) {
        // This broker has no clients, so its CPU time would be meaningless.
        FieldBroker broker = register(FieldBroker.mosquitto(folder));
        sides.add(new Side(WITH_BROKER, "mosquitto", List.of(ramMeter(broker::residentBytes))));
      } else {
        missing.put("mosquitto", "cannot be started; install it: apt-get install mosquitto");
      }
    }

    private <T extends MeasuredProgram> T register(T program) {
      cleanups.push(program::close);
      return program;
    }

    Plan plan(int seconds) {
      List<BenchTarget> targets = new ArrayList<>();
      targets.add(BenchTarget.absolute(NODE_GOAL_MEGABYTES, new Series(NODE, Trial.OURS, RAM)));
      targets.add(
          BenchTarget.absolute(
              WITH_BROKER_GOAL_MEGABYTES, new Series(WITH_BROKER, Trial.OURS, RAM)));
      if (!missing.containsKey(SerfFleet.SIDE)) {
        Series serf = new Series(NODE, SerfFleet.SIDE, CPU);
        targets.add(BenchTarget.relative(1, new Series(NODE, Trial.OURS, CPU), serf));
      }
      List<AutoCloseable> helpers = new ArrayList<>();
      cleanups.forEach(cleanup -> helpers.add(cleanup::run));
      cleanups.clear();
      return new Plan(0, trials(sides, seconds), targets, Map.of(), missing, helpers);
    }

    @Override
    public void close() {
      cleanups.forEach(Runnable::run);
    }
  }

  private static List<Meter> resourceMeters(Counter residentBytes, Counter cpuNanos) {
    return List.of(ramMeter(residentBytes), timeMeter(CPU, cpuNanos));
  }

  private static Meter ramMeter(Counter bytes) {
    Reading atTheEnd = () -> new Measurement(RAM, bytes.read() / IdleNodes.MEGABYTE);
    return () -> atTheEnd;
  }

  private static Meter timeMeter(Metric metric, Counter nanos) {
    return () -> {
      Start start = Start.of(nanos);
      return () -> new Measurement(metric, start.growthPer(TimeUnit.MINUTES) / 1e9);
    };
  }

  /** A counter's value at some time. */
  private record Start(Counter counter, long value, long nanos) {
    static Start of(Counter counter) throws IOException, InterruptedException {
      return new Start(counter, counter.read(), System.nanoTime());
    }

    /** Returns the counter's increase per unit of time since this sample. */
    double growthPer(TimeUnit unit) throws IOException, InterruptedException {
      return (double) (counter.read() - value) * unit.toNanos(1) / (System.nanoTime() - nanos);
    }
  }

  /**
   * A daily rate over all rounds together. The median of the rounds would miss writes that occur in
   * only one of them.
   */
  private static final class DailyRate implements Meter {
    private final Metric metric;
    private final Counter counter;
    private final double unit;
    private Optional<Start> first = Optional.empty();

    DailyRate(Metric metric, Counter counter, double unit) {
      this.metric = metric;
      this.counter = counter;
      this.unit = unit;
    }

    @Override
    public Reading begin() throws IOException, InterruptedException {
      Start start = first.isPresent() ? first.get() : Start.of(counter);
      first = Optional.of(start);
      return () -> Measurement.ofAllRounds(metric, start.growthPer(TimeUnit.DAYS) / unit);
    }
  }

  /** Returns one trial per side. The first trial of each round measures all sides. */
  private static List<Trial> trials(List<Side> sides, int seconds) {
    List<List<Measurement>> round = new ArrayList<>();
    List<Trial> trials = new ArrayList<>();
    for (Side side : sides) {
      int index = trials.size();
      Trial.Work work =
          _ -> {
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
    List<List<Reading>> readingsBySide = new ArrayList<>();
    for (Side side : sides) {
      List<Reading> readings = new ArrayList<>();
      for (Meter meter : side.meters()) {
        readings.add(meter.begin());
      }
      readingsBySide.add(readings);
    }
    TimeUnit.SECONDS.sleep(seconds);
    List<List<Measurement>> all = new ArrayList<>();
    for (List<Reading> readings : readingsBySide) {
      List<Measurement> ofSide = new ArrayList<>();
      for (Reading reading : readings) {
        ofSide.add(reading.end());
      }
      all.add(ofSide);
    }
    return all;
  }
}
