package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldMachine;
import io.echofield.swarmkit.tools.field.NetworkNamespace;
import io.echofield.swarmkit.tools.field.Syncthing;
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
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures the CPU time with which a van or a drive moves files, beside Syncthing. */
final class CarryCost implements Benchmark {
  private static final BenchParameter MEGABYTES =
      new BenchParameter("megabytes", "total size of the files", 1_000, 1, 20_000);
  private static final BenchParameter WAYS =
      new BenchParameter(
          "ways", "the sum of 1 for the van, 2 for the drive, 4 for put and 8 for get", 15, 1, 15);
  private static final Metric VAN_LOADS = new Metric("CPU time of the van, loading", "s", LOWER);
  private static final Metric VAN_UNLOADS =
      new Metric("CPU time of the van, unloading", "s", LOWER);
  private static final String SINGLE_FILE = "archive.JPG";
  private static final int SETTLE_SECONDS = 3;
  private static final long FILE_BYTES = 4_000_000;
  private static final double GOAL = 4;

  private enum Way {
    VAN(1, "van"),
    DRIVE(2, "drive"),
    PUT(4, "file put by drive"),
    GET(8, "file get by drive");

    private final int bit;
    private final String text;

    Way(int bit, String text) {
      this.bit = bit;
      this.text = text;
    }
  }

  @Override
  public String name() {
    return "bulk-carry";
  }

  @Override
  public String description() {
    return "CPU time and RAM for pictures that travel by van and by drive, compared with Syncthing."
        + " Needs root.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(MEGABYTES, WAYS, BulkLine.IDLE_SECONDS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    NetworkNamespace.check();
    FileBatch files = FileBatch.ofTotal(1_000_000 * values.get(MEGABYTES), FILE_BYTES, ".JPG");
    List<Way> ways =
        Stream.of(Way.values()).filter(way -> (values.getInt(WAYS) & way.bit) != 0).toList();
    int idleSeconds = values.getInt(BulkLine.IDLE_SECONDS);
    List<Trial> trials = new ArrayList<>();
    for (Way way : ways) {
      for (Build build : Build.all()) {
        trials.add(
            new Trial(way.text, build.side(), home -> carry(home, build, files, way, idleSeconds)));
      }
    }
    if (!Syncthing.isInstalled()) {
      return new Plan(0, trials, List.of(), Map.of(), Syncthing.MISSING, List.of());
    }
    CollectRun.Workload direct = new CollectRun.Workload(ways.get(0).text, files, 0, false);
    trials.add(
        new Trial(
            direct.name(),
            Syncthing.PROGRAM,
            home -> CollectRun.measure(direct, SyncthingCollector::new, home)));
    List<BenchTarget> targets = new ArrayList<>();
    for (Way way : ways) {
      targets.add(target(way, CollectRun.STATION_CPU, direct, CollectRun.STATION_CPU));
      if (way == Way.VAN) {
        targets.add(target(way, VAN_LOADS, direct, CollectRun.BASE_CPU));
        targets.add(target(way, VAN_UNLOADS, direct, CollectRun.STATION_CPU));
      }
      targets.add(target(way, CollectRun.BASE_CPU, direct, CollectRun.BASE_CPU));
    }
    return new Plan(0, trials, targets, Map.of(Syncthing.PROGRAM, Syncthing.version()));
  }

  private static BenchTarget target(
      Way way, Metric ours, CollectRun.Workload direct, Metric theirs) {
    return BenchTarget.relative(
        GOAL,
        new Series(way.text, Trial.OURS, ours),
        new Series(direct.name(), Syncthing.PROGRAM, theirs));
  }

  private static List<Measurement> carry(
      Path home, Build build, FileBatch files, Way way, int idleSeconds)
      throws IOException, InterruptedException {
    try (Journey journey = new Journey(home, build)) {
      List<Measurement> all =
          switch (way) {
            case VAN -> byVan(journey, files);
            case DRIVE -> byDrive(journey, files, home);
            case PUT -> put(journey, files.bytes(), home);
            case GET -> get(journey, files.bytes(), home);
          };
      if (idleSeconds > 0) {
        TimeUnit.SECONDS.sleep(idleSeconds);
        for (String name : List.of(Journey.STATION, Journey.BASE)) {
          all.add(AgentPair.memory(name + ", after", journey.machine(name).residentBytes()));
        }
      }
      return all;
    }
  }

  private static List<Measurement> byVan(Journey journey, FileBatch files)
      throws IOException, InterruptedException {
    files.write(journey.camera());
    journey.start();
    FieldMachine.Cable depot = journey.sendVan(0);
    FieldMachine.Cable field = journey.fieldCable(0);
    List<CpuMeter> loading =
        List.of(
            CpuMeter.start(CollectRun.STATION_CPU, journey.machine(Journey.STATION)),
            CpuMeter.start(VAN_LOADS, journey.machine(Journey.VAN)));
    field.setPluggedIn(true);
    Wait.until(
        "the van has all", AgentPair.WAIT_MILLIS_MAX, () -> journey.bytesOnVan() >= files.bytes());
    List<Measurement> all = CpuMeter.read(loading);
    // The last parcel may be smaller than the labels of all others.
    TimeUnit.SECONDS.sleep(2);
    field.setPluggedIn(false);
    List<CpuMeter> unloading =
        List.of(
            CpuMeter.start(VAN_UNLOADS, journey.machine(Journey.VAN)),
            CpuMeter.start(CollectRun.BASE_CPU, journey.machine(Journey.BASE)));
    depot.setPluggedIn(true);
    awaitArrival(journey, files);
    all.addAll(CpuMeter.read(unloading));
    files.verify(journey.target());
    return all;
  }

  private static List<Measurement> byDrive(Journey journey, FileBatch files, Path home)
      throws IOException, InterruptedException {
    files.write(home);
    List<CpuMeter> meters = startWithDrive(journey);
    files.move(home, journey.camera());
    // Release 0.3.0 does not wait for files that are settling.
    TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
    journey.plugDriveInto(Journey.STATION);
    journey.plugDriveInto(Journey.BASE);
    awaitArrival(journey, files);
    List<Measurement> all = CpuMeter.read(meters);
    files.verify(journey.target());
    return all;
  }

  private static List<Measurement> put(Journey journey, long bytes, Path home)
      throws IOException, InterruptedException {
    Path original = home.resolve(SINGLE_FILE);
    Path copy = journey.stationFiles().resolve(SINGLE_FILE);
    RandomFile.write(original, bytes);
    List<CpuMeter> meters = startWithDrive(journey);
    long commandNanos =
        order(journey, "file", "put", "" + original, "--on", Journey.STATION, "--to", "" + copy);
    journey.plugDriveInto(Journey.BASE);
    journey.plugDriveInto(Journey.STATION);
    Wait.until("it has arrived", AgentPair.WAIT_MILLIS_MAX, () -> Files.exists(copy));
    List<Measurement> all = readWithCommands(meters, commandNanos);
    RandomFile.verify(copy, bytes);
    return all;
  }

  private static List<Measurement> get(Journey journey, long bytes, Path home)
      throws IOException, InterruptedException {
    Path original = journey.stationFiles().resolve(SINGLE_FILE);
    Path copy = home.resolve(SINGLE_FILE);
    List<CpuMeter> meters = startWithDrive(journey);
    RandomFile.write(original, bytes);
    String[] words = {"file", "get", Journey.STATION, "" + original, "--to", "" + copy};
    long commandNanos = order(journey, words);
    for (String name : List.of(Journey.BASE, Journey.STATION, Journey.BASE)) {
      journey.plugDriveInto(name);
    }
    // Repeating the command saves the file.
    commandNanos += order(journey, words);
    List<Measurement> all = readWithCommands(meters, commandNanos);
    RandomFile.verify(copy, bytes);
    return all;
  }

  /** Returns the meters of station and base. These seal their parcels after a first round trip. */
  private static List<CpuMeter> startWithDrive(Journey journey)
      throws IOException, InterruptedException {
    journey.start();
    for (String name : List.of(Journey.BASE, Journey.STATION, Journey.BASE)) {
      journey.plugDriveInto(name);
    }
    return List.of(
        CpuMeter.start(CollectRun.STATION_CPU, journey.machine(Journey.STATION)),
        CpuMeter.start(CollectRun.BASE_CPU, journey.machine(Journey.BASE)));
  }

  /** Returns the command's CPU time. */
  private static long order(Journey journey, String... words)
      throws IOException, InterruptedException {
    long before = CommandCollector.endedChildrenNanos();
    journey.order(words);
    return CommandCollector.endedChildrenNanos() - before;
  }

  private static List<Measurement> readWithCommands(List<CpuMeter> meters, long baseNanos)
      throws IOException {
    CpuMeter base = meters.get(1);
    return CpuMeter.read(
        List.of(
            meters.get(0), new CpuMeter(base.metric, base.machine, base.startNanos - baseNanos)));
  }

  private static void awaitArrival(Journey journey, FileBatch files)
      throws IOException, InterruptedException {
    Wait.until("all have arrived", AgentPair.WAIT_MILLIS_MAX, files.arrivedIn(journey.target()));
  }

  private record CpuMeter(Metric metric, FieldMachine machine, long startNanos) {
    static CpuMeter start(Metric metric, FieldMachine machine) throws IOException {
      return new CpuMeter(metric, machine, machine.cpuNanos());
    }

    static List<Measurement> read(List<CpuMeter> meters) throws IOException {
      List<Measurement> all = new ArrayList<>();
      for (CpuMeter meter : meters) {
        all.add(new Measurement(meter.metric, (meter.machine.cpuNanos() - meter.startNanos) / 1e9));
      }
      return all;
    }
  }
}
