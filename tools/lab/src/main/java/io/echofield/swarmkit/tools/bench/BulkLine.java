package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.Rsync;
import io.echofield.swarmkit.tools.field.Syncthing;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Measures {@code collect}, {@code file put} and {@code file get} on one kind of line. */
final class BulkLine implements Benchmark {
  static final BenchParameter IDLE_SECONDS =
      new BenchParameter(
          "idle-seconds", "pause before RAM is measured; 0 skips that", 30, 0, 3_600);

  static final BenchParameter WAYS =
      new BenchParameter("ways", "the sum of 1 for collect, 2 for put and 4 for get", 7, 1, 7);
  private static final List<String> WAY_NAMES = List.of("collect", "file put", "file get");
  private static final long FILE_BYTES_MAX = 20_000_000;
  private static final long MEGABIT = 125_000;

  private final String name;
  private final String description;
  private final BenchParameter megabytes;
  private final Line line;
  private final String baseline;
  private final Map<Metric, Double> goals;

  private record Line(String suffix, long bytesPerSecond, boolean isCut, long roundTripMillis) {}

  private BulkLine(
      String name,
      String description,
      int megabytes,
      Line line,
      String baseline,
      Map<Metric, Double> goals) {
    this.name = name;
    this.description = description;
    this.megabytes =
        new BenchParameter("megabytes", "total size of the files", megabytes, 1, 20_000);
    this.line = line;
    this.baseline = baseline;
    this.goals = goals;
  }

  static BulkLine cpu() {
    return new BulkLine(
        "bulk-cpu",
        "CPU time and RAM for pictures that go through the base's broker, compared with Syncthing.",
        1_000,
        new Line(".JPG", 0, false, 0),
        Build.EARLIER,
        Map.of(CollectRun.STATION_CPU, 0.33, CollectRun.BASE_CPU, 0.5));
  }

  static BulkLine text() {
    return new BulkLine(
        "bulk-text",
        "Traffic for a CSV file at 2 Mbit/s, compared with rsync --compress.",
        5,
        new Line(RandomFile.CSV, 2 * MEGABIT, false, 0),
        Rsync.PROGRAM,
        Map.of(CollectRun.BYTES, 1.3));
  }

  static BulkLine cut() {
    return new BulkLine(
        "bulk-cut",
        "Time for pictures on a line of 3 MB/s that is cut every 20 s, compared with rsync.",
        100,
        new Line(".JPG", FileTransfer.CUT_LINK_BYTES_PER_SECOND, true, 0),
        Rsync.PROGRAM,
        Map.of(CollectRun.ARRIVED, 1.2));
  }

  static BulkLine longLine() {
    return new BulkLine(
        "bulk-long",
        "Time for pictures at 20 Mbit/s with a round trip of 600 ms, compared with rsync.",
        60,
        new Line(".JPG", 20 * MEGABIT, false, 600),
        Rsync.PROGRAM,
        Map.of(CollectRun.ARRIVED, 1.3));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String description() {
    return description;
  }

  @Override
  public List<BenchParameter> parameters() {
    return isUnlimited() ? List.of(megabytes, WAYS, IDLE_SECONDS) : List.of(megabytes, WAYS);
  }

  /** Returns the names of the ways that {@link #WAYS} chooses. */
  static List<String> chosenWays(Values values) {
    return WAY_NAMES.stream()
        .filter(way -> (values.getInt(WAYS) >> WAY_NAMES.indexOf(way) & 1) == 1)
        .toList();
  }

  private boolean isUnlimited() {
    return line.bytesPerSecond() == 0;
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    FileBatch files =
        FileBatch.ofTotal(1_000_000 * values.get(megabytes), FILE_BYTES_MAX, line.suffix());
    CollectRun.Workload workload =
        new CollectRun.Workload(
            name,
            files,
            line.bytesPerSecond(),
            line.isCut(),
            line.roundTripMillis(),
            isUnlimited() ? values.getInt(IDLE_SECONDS) : 0);
    List<String> ways = chosenWays(values);
    List<Trial> trials = new ArrayList<>();
    for (String way : ways) {
      for (Build build : Build.all()) {
        trials.add(
            new Trial(
                way,
                build.side(),
                home -> CollectRun.measure(workload, ours(way, build, files), home)));
      }
    }
    String program = isUnlimited() ? Syncthing.PROGRAM : Rsync.PROGRAM;
    if (!(isUnlimited() ? Syncthing.isInstalled() : Rsync.isInstalled())) {
      return new Plan(
          0,
          trials,
          targets(ways, trials),
          Map.of(),
          isUnlimited() ? Syncthing.MISSING : Rsync.MISSING,
          List.of());
    }
    Collector.Factory other =
        isUnlimited()
            ? SyncthingCollector::new
            : (home, source) -> new RsyncCollector(home, source, files.isText());
    trials.add(
        new Trial(ways.getFirst(), program, home -> CollectRun.measure(workload, other, home)));
    return new Plan(
        0,
        trials,
        targets(ways, trials),
        Map.of(program, isUnlimited() ? Syncthing.version() : Rsync.version()));
  }

  /** Each trial has a swarm of its own, because the base keeps its copy of a put for a day. */
  private static Collector.Factory ours(String way, Build build, FileBatch files) {
    return (home, source) -> {
      TutorialSwarm swarm =
          TutorialSwarm.create(home.resolve("swarm"), build, List.of(AgentPair.VAN));
      return way.equals(WAY_NAMES.get(0))
          ? new EchoCollector(swarm, home, source, false)
          : new CommandCollector(swarm, home, source, files, way.equals(WAY_NAMES.get(1)));
    };
  }

  /** Another program runs once, and is the baseline of every way. */
  private List<BenchTarget> targets(List<String> ways, List<Trial> trials) {
    List<BenchTarget> targets = new ArrayList<>();
    for (String way :
        trials.stream().anyMatch(trial -> trial.side().equals(baseline))
            ? ways
            : List.<String>of()) {
      String theirs = baseline.equals(Build.EARLIER) ? way : ways.getFirst();
      goals.keySet().stream()
          .sorted(Comparator.comparing(Metric::name))
          .map(metric ->
              BenchTarget.relative(
                  goals.get(metric),
                  new Series(way, Trial.OURS, metric),
                  new Series(theirs, baseline, metric)))
          .forEach(targets::add);
    }
    return targets;
  }
}
