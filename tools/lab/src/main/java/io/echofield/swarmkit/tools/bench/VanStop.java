package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldMachine;
import io.echofield.swarmkit.tools.field.NetworkNamespace;
import io.echofield.swarmkit.tools.field.Rsync;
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
import java.util.function.ToLongFunction;

/** Measures what a short stop of a van moves from or to a station, beside rsync. */
final class VanStop implements Benchmark {
  private static final BenchParameter SECONDS =
      new BenchParameter("seconds", "length of the stop", 60, 5, 3_600);
  private static final BenchParameter MEGABITS =
      new BenchParameter("megabits", "speed of the cable, in Mbit/s", 100, 1, 10_000);
  private static final Metric TAKEN = new Metric("taken", "MB", Metric.Better.HIGHER);
  private static final long FILE_BYTES = 4_000_000;
  private static final double GOAL = 0.8;

  /** Tries again until the daemon listens and the cable is in. */
  private static final String RSYNC_SCRIPT =
      "until rsync --archive --fsync \"$1\" \"$2\"; do sleep 0.1; done";

  private static final List<Way> WAYS =
      List.of(
          new Way("collect", VanStop::collect, Journey::bytesOnVan),
          new Way("file put", VanStop::put, Journey::bytesOnStation),
          new Way("file get", VanStop::get, Journey::bytesOnVan));

  /** What happens before the van leaves the base. */
  private interface Preparation {
    void make(Journey journey, FileBatch files, Path home) throws IOException, InterruptedException;
  }

  private record Way(String name, Preparation preparation, ToLongFunction<Journey> bytes) {}

  @Override
  public String name() {
    return "bulk-stop";
  }

  @Override
  public String description() {
    return "How much a van and a station exchange in a short stop, compared with rsync. Needs root.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(SECONDS, MEGABITS, BulkLine.WAYS);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    NetworkNamespace.check();
    int seconds = values.getInt(SECONDS);
    int megabits = values.getInt(MEGABITS);
    FileBatch files = FileBatch.ofTotal(125_000L * megabits * seconds, FILE_BYTES, ".JPG");
    List<String> names = BulkLine.chosenWays(values);
    List<Way> chosen = WAYS.stream().filter(way -> names.contains(way.name())).toList();
    List<Trial> trials = new ArrayList<>();
    for (Way way : chosen) {
      for (Build build : Build.all()) {
        trials.add(
            new Trial(
                way.name(),
                build.side(),
                home -> stop(home, build, way, files, megabits, seconds)));
      }
    }
    if (!Rsync.isInstalled()) {
      return new Plan(0, trials, List.of(), Map.of(), Rsync.MISSING, List.of());
    }
    String first = chosen.getFirst().name();
    trials.add(
        new Trial(first, Rsync.PROGRAM, home -> stopWithRsync(home, files, megabits, seconds)));
    Series rsync = new Series(first, Rsync.PROGRAM, TAKEN);
    List<BenchTarget> targets =
        chosen.stream()
            .map(
                way -> BenchTarget.relative(GOAL, new Series(way.name(), Trial.OURS, TAKEN), rsync))
            .toList();
    return new Plan(0, trials, targets, Map.of(Rsync.PROGRAM, Rsync.version()));
  }

  private static List<Measurement> stop(
      Path home, Build build, Way way, FileBatch files, int megabits, int seconds)
      throws IOException, InterruptedException {
    try (Journey journey = new Journey(home, build)) {
      journey.start();
      FieldMachine.Cable depot = journey.addVan(0);
      way.preparation().make(journey, files, home);
      Journey.driveOff(depot);
      plugIn(journey.fieldCable(megabits), seconds);
      return List.of(new Measurement(TAKEN, way.bytes().applyAsLong(journey) / 1e6));
    }
  }

  private static void collect(Journey journey, FileBatch files, Path home) throws IOException {
    files.write(home);
    files.move(home, journey.camera());
  }

  private static void put(Journey journey, FileBatch files, Path home)
      throws IOException, InterruptedException {
    RandomFile.write(journey.fileOnBase(), files.bytes());
    journey.put("--via", Journey.VAN);
    journey.awaitLoad(files.bytes());
  }

  private static void get(Journey journey, FileBatch files, Path home)
      throws IOException, InterruptedException {
    RandomFile.write(journey.fileOnStation(), files.bytes());
    journey.get();
    journey.syncVan();
  }

  private static List<Measurement> stopWithRsync(
      Path home, FileBatch files, int megabits, int seconds)
      throws IOException, InterruptedException {
    files.write(home);
    Path settings =
        Files.writeString(
            home.resolve("rsyncd.conf"),
            "uid = 0\nreverse lookup = no\n[files]\npath = "
                + files.file(home, 0).getParent()
                + "\n");
    Path copy = home.resolve("copy");
    try (FieldMachine station = new FieldMachine(Journey.STATION, home);
        FieldMachine van = new FieldMachine(Journey.VAN, home)) {
      FieldMachine.Cable cable =
          FieldMachine.Cable.lay("field", Journey.FIELD_NETWORK, station, van, megabits);
      station.start(List.of(Rsync.PROGRAM, "--daemon", "--no-detach", "--config=" + settings));
      String address = "rsync://" + Journey.FIELD_NETWORK + ".1/files/";
      van.start(List.of("sh", "-c", RSYNC_SCRIPT, "sh", address, copy.toString()));
      plugIn(cable, seconds);
      return List.of(new Measurement(TAKEN, Journey.completeBytes(copy) / 1e6));
    }
  }

  private static void plugIn(FieldMachine.Cable cable, int seconds)
      throws IOException, InterruptedException {
    cable.setPluggedIn(true);
    TimeUnit.SECONDS.sleep(seconds);
    cable.setPluggedIn(false);
  }
}
