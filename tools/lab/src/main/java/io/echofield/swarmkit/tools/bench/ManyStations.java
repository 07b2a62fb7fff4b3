package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Measures a base to which many stations send their backlogs at the same moment. */
final class ManyStations implements Benchmark {
  private static final BenchParameter STATIONS =
      new BenchParameter("stations", "number of stations", 100, 1, 100);
  private static final BenchParameter MEGABYTES =
      new BenchParameter("megabytes", "size of each station's files", 20, 1, 1_000);
  private static final Metric FIRST_FILES = new Metric("until each has a file at home", "s", LOWER);
  private static final Metric LAST_SHARE =
      new Metric("the last station's share at half time", "x the mean", Metric.Better.HIGHER);
  private static final Metric STATUS = new Metric("slowest status", "s", LOWER);
  private static final long FILE_BYTES = 1_000_000;
  private static final long POLL_MILLIS = 1_000;

  /**
   * The default on a machine with 192 MB. An agent that runs out of heap ends, and the benchmark
   * fails.
   */
  private static final String BASE_FLAGS = "-Xmx96m -Dechofield.fixed-load=0";

  @Override
  public String name() {
    return "bulk-stations";
  }

  @Override
  public String description() {
    return "How fairly a base with a small heap collects from many stations at once.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(STATIONS, MEGABYTES);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException {
    FileBatch files = FileBatch.ofTotal(1_000_000 * values.get(MEGABYTES), FILE_BYTES, ".JPG");
    List<String> stations =
        IntStream.range(0, values.getInt(STATIONS))
            .mapToObj(i -> Texts.format("station-%03d", i))
            .toList();
    List<Trial> trials = new ArrayList<>();
    for (Build build : Build.all()) {
      trials.add(new Trial("collect", build.side(), home -> run(home, build, stations, files)));
    }
    return new Plan(0, trials, List.of(), Map.of());
  }

  private static List<Measurement> run(
      Path home, Build build, List<String> stations, FileBatch files)
      throws IOException, InterruptedException {
    List<String> names = new ArrayList<>(List.of(TutorialSwarm.BASE));
    names.addAll(stations);
    FieldSwarm swarm = FieldSwarm.create(home, names, true);
    String address = "127.0.0.1:" + FreePort.find();
    Path collected = home.resolve("collected");
    Path settings =
        Files.writeString(home.resolve("base.yaml"), "collected: {folder: '" + collected + "'}\n");
    List<MeasuredJvm> processes = new ArrayList<>();
    try (FieldNode base =
        swarm
            .withJavaOptions(build, BASE_FLAGS)
            .start(
                TutorialSwarm.BASE,
                List.of("--config", settings.toString(), "--broker", address))) {
      for (int first = 0; first < stations.size(); first += ClusterAgents.AGENTS_PER_PROCESS) {
        List<String> arguments = new ArrayList<>();
        for (String name :
            stations.subList(
                first, Math.min(stations.size(), first + ClusterAgents.AGENTS_PER_PROCESS))) {
          arguments.add(configure(home, swarm, name, files).toString());
          arguments.add("mqtt://" + address + "?swarm=true");
        }
        processes.add(
            MeasuredJvm.runWith(build, ClusterAgents.JVM_FLAGS, ClusterChild.class, arguments));
      }
      for (String name : stations) {
        Wait.until("the base hears " + name, AgentPair.WAIT_MILLIS_MAX, () -> base.reaches(name));
      }
      for (String name : stations) {
        files.move(home.resolve(name + "-new"), home.resolve(name + "-camera"));
      }
      List<Path> targets =
          stations.stream().map(name -> collected.resolve(name).resolve("camera")).toList();
      List<Measurement> all = watch(base, targets, files);
      for (Path target : targets) {
        files.verify(target);
      }
      return all;
    } finally {
      for (MeasuredJvm process : processes) {
        process.close();
      }
    }
  }

  private static Path configure(Path home, FieldSwarm swarm, String name, FileBatch files)
      throws IOException {
    files.write(home.resolve(name + "-new"));
    return Files.writeString(
        home.resolve(name + ".yaml"),
        "node_id: %s\ndata_dir: '%s'\ncollect: [{name: camera, folder: '%s', settle: 1s}]\n"
            .formatted(
                name, swarm.dataDir(name), Files.createDirectory(home.resolve(name + "-camera"))));
  }

  private static List<Measurement> watch(FieldNode base, List<Path> targets, FileBatch files)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    long cpuNanos = base.cpuNanos() + base.brokerCpuNanos();
    double seconds = 0;
    double firstFiles = 0;
    double lastShare = -1;
    double status = 0;
    long ramBytes = 0;
    for (long least = 0; least < files.bytes(); ) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      status = Math.max(status, base.statusSeconds());
      ramBytes = Math.max(ramBytes, base.residentBytes());
      seconds = (System.nanoTime() - startNanos) / 1e9;
      if (1_000 * seconds > AgentPair.WAIT_MILLIS_MAX) {
        throw new IOException("timed out waiting for all files");
      }
      LongSummaryStatistics arrived =
          targets.stream()
              .mapToLong(target -> Journey.completeBytes(files.file(target, 0).getParent()))
              .summaryStatistics();
      firstFiles = least == 0 ? seconds : firstFiles;
      least = arrived.getMin();
      if (lastShare < 0 && 2 * arrived.getAverage() >= files.bytes()) {
        lastShare = least / arrived.getAverage();
      }
    }
    return List.of(
        new Measurement(CollectRun.ARRIVED, seconds),
        new Measurement(FIRST_FILES, firstFiles),
        new Measurement(LAST_SHARE, lastShare),
        new Measurement(STATUS, status),
        new Measurement(
            CollectRun.BASE_CPU, (base.cpuNanos() + base.brokerCpuNanos() - cpuNanos) / 1e9),
        AgentPair.memory("base with its broker, at most", ramBytes));
  }
}
