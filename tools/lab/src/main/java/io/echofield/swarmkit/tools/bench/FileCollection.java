package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.Rsync;
import io.echofield.swarmkit.tools.field.Syncthing;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Series;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Measures {@code collect} beside rsync and Syncthing. */
final class FileCollection implements Benchmark {
  private static final BenchParameter MEGABYTES =
      new BenchParameter(
          "megabytes", "total size of the large files; 0 skips them", 1_000, 0, 100_000);
  private static final BenchParameter FILES =
      new BenchParameter("files", "number of files of 2 kB; 0 skips them", 10_000, 0, 500_000);
  private static final BenchParameter MEGABITS =
      new BenchParameter("megabits", "speed of the good line, in Mbit/s", 1_000, 1, 10_000);
  private static final BenchParameter CUT_SECONDS =
      new BenchParameter("cut-seconds", "seconds of data on the cut line; 0 skips it", 60, 0, 600);
  private static final BenchParameter QUIET_FILES =
      new BenchParameter(
          "quiet-files", "files in the quiet folder; 0 skips it", 100_000, 0, 500_000);
  private static final BenchParameter SECONDS =
      new BenchParameter("seconds", "idle time with the quiet folder", 120, 1, 3_600);
  private static final BenchParameter SLOW_LINE =
      new BenchParameter("slow-line", "1 times tasks at 100 kB/s; 0 skips that", 1, 0, 1);

  private static final int LARGE_FILES = 10;
  private static final long SMALL_FILE_BYTES = 2_000;
  private static final long SLOW_LINE_BYTES = 10_000_000;
  private static final double LARGE_BYTES_GOAL = 1.1;
  private static final double SMALL_BYTES_GOAL = 1.2;

  @Override
  public String name() {
    return "collect";
  }

  @Override
  public String description() {
    return "Traffic, time and CPU time to collect large and small files, compared with rsync and"
        + " Syncthing, also when the link drops every 20 s; heap and idle CPU time with a quiet"
        + " folder; task latency on a saturated 100 kB/s link.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(MEGABYTES, FILES, MEGABITS, CUT_SECONDS, QUIET_FILES, SECONDS, SLOW_LINE);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    TutorialSwarm swarm =
        TutorialSwarm.create(folder, Build.current(), List.of(AgentPair.VAN, QuietFolder.CONTROL));
    Map<String, Collector.Factory> programs = new LinkedHashMap<>();
    Map<String, String> versions = new TreeMap<>(Map.of("broker", "embedded"));
    Map<String, String> missing = new TreeMap<>();
    programs.put(Trial.OURS, (home, source) -> new EchoCollector(swarm, home, source, true));
    if (Rsync.isInstalled()) {
      programs.put(Rsync.PROGRAM, (home, source) -> new RsyncCollector(home, source, false));
      versions.put(Rsync.PROGRAM, Rsync.version());
    } else {
      missing.putAll(Rsync.MISSING);
    }
    if (Syncthing.isInstalled()) {
      programs.put(Syncthing.PROGRAM, SyncthingCollector::new);
      versions.put(Syncthing.PROGRAM, Syncthing.version());
    } else {
      missing.putAll(Syncthing.MISSING);
    }

    List<Trial> trials = new ArrayList<>();
    if (values.get(QUIET_FILES) > 0) {
      FileBatch files = smallFiles(values.getInt(QUIET_FILES));
      int seconds = values.getInt(SECONDS);
      trials.add(
          new Trial(
              "quiet folder",
              Trial.OURS,
              home -> QuietFolder.measure(swarm, files, seconds, home)));
    }
    if (values.get(SLOW_LINE) > 0) {
      trials.add(new Trial(TaskDelay.WORKLOAD, Trial.OURS, home -> measureSlowLine(swarm, home)));
    }
    List<BenchTarget> targets = new ArrayList<>();
    for (CollectRun.Workload workload : workloads(values)) {
      programs.forEach((side, program) ->
          trials.add(
              new Trial(
                  workload.name(), side, home -> CollectRun.measure(workload, program, home))));
      targets.add(bytesTarget(workload));
    }
    return new Plan(0, trials, targets, versions, missing, List.of());
  }

  private static List<CollectRun.Workload> workloads(Values values) {
    FileBatch large = largeFiles(values.get(MEGABYTES) * 1_000_000);
    FileBatch small = smallFiles(values.getInt(FILES));
    long goodRate = values.get(MEGABITS) * 1_000_000 / 8;
    List<CollectRun.Workload> all = new ArrayList<>();
    all.add(new CollectRun.Workload("large files, good line", large, goodRate, false));
    all.add(new CollectRun.Workload("small files, good line", small, goodRate, false));
    long seconds = values.get(CUT_SECONDS);
    if (seconds > 0) {
      long bytes = Math.min(large.bytes(), seconds * FileTransfer.CUT_LINK_BYTES_PER_SECOND);
      all.add(onCutLine("large files, cut line", largeFiles(bytes), seconds));
      all.add(onCutLine("small files, cut line", small, seconds));
    }
    all.removeIf(workload -> workload.files().bytes() == 0);
    return all;
  }

  /** Returns a workload whose line needs the given time for the files' bytes alone. */
  private static CollectRun.Workload onCutLine(String name, FileBatch files, long seconds) {
    return new CollectRun.Workload(name, files, files.bytes() / seconds, true);
  }

  private static FileBatch largeFiles(long totalBytes) {
    return new FileBatch("large", LARGE_FILES, totalBytes / LARGE_FILES);
  }

  private static FileBatch smallFiles(int count) {
    return new FileBatch("small", count, SMALL_FILE_BYTES);
  }

  private static BenchTarget bytesTarget(CollectRun.Workload workload) {
    boolean small = workload.files().fileBytes() == SMALL_FILE_BYTES;
    return BenchTarget.absolute(
        small ? SMALL_BYTES_GOAL : LARGE_BYTES_GOAL,
        new Series(workload.name(), Trial.OURS, CollectRun.BYTES));
  }

  private static List<Measurement> measureSlowLine(TutorialSwarm swarm, Path home)
      throws IOException, InterruptedException {
    Path source = Files.createDirectory(home.resolve("camera"));
    FileBatch files = largeFiles(SLOW_LINE_BYTES);
    files.write(home);
    try (EchoCollector collector = new EchoCollector(swarm, home, source, true)) {
      collector.proxy().limitRate(TaskDelay.BYTES_PER_SECOND);
      return TaskDelay.measure(
          collector.pair(), () -> files.move(home, source), collector.proxy()::bytesToTarget);
    }
  }
}
