package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldMachine;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** One delivery by van or drive for {@link CarryCost}, with its CPU time and RAM. */
final class CarryRun {
  static final Metric VAN_LOADS = new Metric("CPU time of the van, loading", "s", LOWER);
  static final Metric VAN_UNLOADS = new Metric("CPU time of the van, unloading", "s", LOWER);

  private static final int SETTLE_SECONDS = 3;

  private final Journey journey;
  private final FileBatch files;
  private final Path home;
  private final int idleSeconds;
  private final List<Measurement> results = new ArrayList<>();
  private long stationStartNanos;
  private long baseStartNanos;
  private long commandNanos;

  /** Moves the files, and verifies what arrives. */
  interface Delivery {
    void make(CarryRun run) throws IOException, InterruptedException;
  }

  private CarryRun(Journey journey, FileBatch files, Path home, int idleSeconds) {
    this.journey = journey;
    this.files = files;
    this.home = home;
    this.idleSeconds = idleSeconds;
  }

  static List<Measurement> measure(
      Path home, Build build, FileBatch files, int idleSeconds, Delivery delivery)
      throws IOException, InterruptedException {
    try (Journey journey = new Journey(home, build)) {
      CarryRun run = new CarryRun(journey, files, home, idleSeconds);
      journey.start();
      delivery.make(run);
      run.measureMemory("after");
      return run.results;
    }
  }

  void collectByVan() throws IOException, InterruptedException {
    FieldMachine.Cable depot = journey.addVan(0);
    Journey.driveOff(depot);
    files.write(home);
    begin();
    files.move(home, journey.camera());
    TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
    loadAtStation();
    unload(depot, files.arrivedIn(journey.target()));
    end();
    files.verify(journey.target());
  }

  void putByVan() throws IOException, InterruptedException {
    FieldMachine.Cable depot = journey.addVan(0);
    RandomFile.write(journey.fileOnBase(), files.bytes());
    begin();
    long vanNanos = cpuNanos(Journey.VAN);
    put("--via", Journey.VAN);
    awaitLoad(vanNanos);
    Journey.driveOff(depot);
    unload(journey.fieldCable(0), () -> Files.exists(journey.fileOnStation()));
    end();
    RandomFile.verify(journey.fileOnStation(), files.bytes());
  }

  void getByVan() throws IOException, InterruptedException {
    FieldMachine.Cable depot = journey.addVan(0);
    RandomFile.write(journey.fileOnStation(), files.bytes());
    begin();
    get();
    journey.syncVan();
    Journey.driveOff(depot);
    loadAtStation();
    unload(depot, () -> journey.bytesOnVan() < files.bytes() / 1_000);
    // Repeating the command saves the file.
    get("--wait");
    end();
    RandomFile.verify(journey.fileOnBase(), files.bytes());
  }

  private void loadAtStation() throws IOException, InterruptedException {
    FieldMachine.Cable field = journey.fieldCable(0);
    long vanNanos = cpuNanos(Journey.VAN);
    field.setPluggedIn(true);
    awaitLoad(vanNanos);
    field.setPluggedIn(false);
  }

  private void awaitLoad(long vanStartNanos) throws IOException, InterruptedException {
    journey.awaitLoad(files.bytes());
    addCpu(VAN_LOADS, Journey.VAN, vanStartNanos);
  }

  private void unload(FieldMachine.Cable cable, Wait.Condition hasArrived)
      throws IOException, InterruptedException {
    long vanNanos = cpuNanos(Journey.VAN);
    cable.setPluggedIn(true);
    Wait.until("all has arrived", AgentPair.WAIT_MILLIS_MAX, hasArrived);
    addCpu(VAN_UNLOADS, Journey.VAN, vanNanos);
  }

  void collectByDrive() throws IOException, InterruptedException {
    files.write(home);
    beginWithDrive();
    files.move(home, journey.camera());
    // Release 0.3.0 does not wait for files that are settling.
    TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
    takeDriveTo(Journey.STATION, Journey.BASE);
    Wait.until("all has arrived", AgentPair.WAIT_MILLIS_MAX, files.arrivedIn(journey.target()));
    end();
    files.verify(journey.target());
  }

  void putByDrive() throws IOException, InterruptedException {
    RandomFile.write(journey.fileOnBase(), files.bytes());
    beginWithDrive();
    put();
    takeDriveTo(Journey.BASE, Journey.STATION);
    Wait.until(
        "all has arrived", AgentPair.WAIT_MILLIS_MAX, () -> Files.exists(journey.fileOnStation()));
    end();
    RandomFile.verify(journey.fileOnStation(), files.bytes());
  }

  void getByDrive() throws IOException, InterruptedException {
    RandomFile.write(journey.fileOnStation(), files.bytes());
    beginWithDrive();
    get();
    takeDriveTo(Journey.BASE, Journey.STATION, Journey.BASE);
    // Repeating the command saves the file.
    get();
    end();
    RandomFile.verify(journey.fileOnBase(), files.bytes());
  }

  /** Station and base seal their parcels after a first round trip. */
  private void beginWithDrive() throws IOException, InterruptedException {
    takeDriveTo(Journey.BASE, Journey.STATION, Journey.BASE);
    begin();
  }

  private void takeDriveTo(String... names) throws IOException, InterruptedException {
    for (String name : names) {
      journey.plugDriveInto(name);
    }
  }

  private void put(String... options) throws IOException, InterruptedException {
    long before = CommandCollector.endedChildrenNanos();
    journey.put(options);
    commandNanos += CommandCollector.endedChildrenNanos() - before;
  }

  private void get(String... options) throws IOException, InterruptedException {
    long before = CommandCollector.endedChildrenNanos();
    journey.get(options);
    commandNanos += CommandCollector.endedChildrenNanos() - before;
  }

  private void begin() throws IOException, InterruptedException {
    measureMemory("before");
    stationStartNanos = cpuNanos(Journey.STATION);
    baseStartNanos = cpuNanos(Journey.BASE);
  }

  private void end() throws IOException {
    addCpu(CollectRun.STATION_CPU, Journey.STATION, stationStartNanos);
    addCpu(CollectRun.BASE_CPU, Journey.BASE, baseStartNanos - commandNanos);
  }

  private long cpuNanos(String name) throws IOException {
    return journey.machine(name).cpuNanos();
  }

  private void addCpu(Metric metric, String name, long startNanos) throws IOException {
    results.add(new Measurement(metric, (cpuNanos(name) - startNanos) / 1e9));
  }

  private void measureMemory(String moment) throws IOException, InterruptedException {
    if (idleSeconds > 0) {
      TimeUnit.SECONDS.sleep(idleSeconds);
      for (String name : List.of(Journey.STATION, Journey.BASE)) {
        results.add(AgentPair.memory(name + ", " + moment, journey.machine(name).residentBytes()));
      }
    }
  }
}
