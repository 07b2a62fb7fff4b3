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

/** Measures the CPU time with which a van or a drive takes files home, beside Syncthing. */
final class CarryCost implements Benchmark {
  private static final BenchParameter MEGABYTES =
      new BenchParameter("megabytes", "total size of the files", 1_000, 1, 20_000);
  private static final BenchParameter WAYS =
      new BenchParameter("ways", "the sum of 1 for the van and 2 for the drive", 3, 1, 3);
  private static final Metric VAN_LOADS = new Metric("CPU time of the van, loading", "s", LOWER);
  private static final Metric VAN_UNLOADS =
      new Metric("CPU time of the van, unloading", "s", LOWER);
  private static final String BY_VAN = "van";
  private static final String BY_DRIVE = "drive";
  private static final long FILE_BYTES = 4_000_000;
  private static final double GOAL = 4;

  @Override
  public String name() {
    return "bulk-carry";
  }

  @Override
  public String description() {
    return "CPU time and RAM for pictures that go home by van and by drive, compared with Syncthing."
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
    List<String> ways =
        List.of(List.of(BY_VAN), List.of(BY_DRIVE), List.of(BY_VAN, BY_DRIVE))
            .get(values.getInt(WAYS) - 1);
    int idleSeconds = values.getInt(BulkLine.IDLE_SECONDS);
    List<Trial> trials = new ArrayList<>();
    for (String way : ways) {
      for (Build build : Build.all()) {
        trials.add(
            new Trial(way, build.side(), home -> carry(home, build, files, way, idleSeconds)));
      }
    }
    if (!Syncthing.isInstalled()) {
      return new Plan(0, trials, List.of(), Map.of(), Syncthing.MISSING, List.of());
    }
    CollectRun.Workload direct = new CollectRun.Workload(ways.get(0), files, 0, false);
    trials.add(
        new Trial(
            direct.name(),
            Syncthing.PROGRAM,
            home -> CollectRun.measure(direct, SyncthingCollector::new, home)));
    List<BenchTarget> targets = new ArrayList<>();
    for (String way : ways) {
      targets.add(target(way, CollectRun.STATION_CPU, direct, CollectRun.STATION_CPU));
      if (way.equals(BY_VAN)) {
        targets.add(target(way, VAN_LOADS, direct, CollectRun.BASE_CPU));
        targets.add(target(way, VAN_UNLOADS, direct, CollectRun.STATION_CPU));
      }
      targets.add(target(way, CollectRun.BASE_CPU, direct, CollectRun.BASE_CPU));
    }
    return new Plan(0, trials, targets, Map.of(Syncthing.PROGRAM, Syncthing.version()));
  }

  private static BenchTarget target(
      String way, Metric ours, CollectRun.Workload direct, Metric theirs) {
    return BenchTarget.relative(
        GOAL,
        new Series(way, Trial.OURS, ours),
        new Series(direct.name(), Syncthing.PROGRAM, theirs));
  }

  private static List<Measurement> carry(
      Path home, Build build, FileBatch files, String way, int idleSeconds)
      throws IOException, InterruptedException {
    try (Journey journey = new Journey(home, build)) {
      journey.start(files);
      List<Measurement> all =
          way.equals(BY_VAN) ? byVan(journey, files) : byDrive(journey, files, home);
      files.verify(journey.target());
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
    return all;
  }

  private static List<Measurement> byDrive(Journey journey, FileBatch files, Path home)
      throws IOException, InterruptedException {
    Path drive = Files.createDirectories(home.resolve("drive/echofield")).getParent();
    List<CpuMeter> meters =
        List.of(
            CpuMeter.start(CollectRun.STATION_CPU, journey.machine(Journey.STATION)),
            CpuMeter.start(CollectRun.BASE_CPU, journey.machine(Journey.BASE)));
    journey.type(Journey.STATION, "sync", "inbox", drive.toString());
    journey.type(Journey.STATION, "sync", "inbox", "--wait");
    Path atHome = Files.move(drive, home.resolve("drive-at-home"));
    journey.type(Journey.BASE, "sync", "inbox", atHome.toString());
    journey.type(Journey.BASE, "sync", "inbox", "--wait");
    awaitArrival(journey, files);
    return CpuMeter.read(meters);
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
