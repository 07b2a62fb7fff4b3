package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.machine.FolderRemoval;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * Runs experiments one after the other. {@link #close} ends them and deletes the scratch folder; a
 * shutdown hook may call it while another thread runs experiments.
 */
public final class CrashTest implements AutoCloseable {
  private static final Path MEMORY_DISK = Path.of("/dev/shm");

  /** Minimum free space for the RAM disk to be used. */
  private static final long MEMORY_DISK_FREE_BYTES_MIN = 512L << 20;

  private final Options options;
  private final TrialProgress progress;
  private final Path scratch;

  /**
   * The options of a crash test.
   *
   * @param experiments the names of the experiments; empty for all
   * @param count the size of each experiment; empty for its default
   * @param keep where to keep folders of failed trials
   */
  public record Options(
      List<String> experiments, OptionalInt count, long seed, Optional<Path> keep) {
    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if an experiment is unknown or the count not positive
     */
    public Options {
      experiments = List.copyOf(experiments);
      for (String name : experiments) {
        if (!names().contains(name)) {
          throw new IllegalArgumentException(
              "unknown experiment \"%s\"; choose from %s"
                  .formatted(name, String.join(", ", names())));
        }
      }
      if (count.isPresent() && count.getAsInt() < 1) {
        throw new IllegalArgumentException(
            "the count must be at least 1, but was " + count.getAsInt());
      }
    }
  }

  public CrashTest(Options options, TrialProgress progress) throws IOException {
    this.options = options;
    this.progress = progress;
    this.scratch = Files.createTempDirectory(scratchParent(), "echofield-crash-").toRealPath();
  }

  /** All experiments. */
  static List<Experiment> experiments() {
    return List.of(
        new KillExperiment(),
        new SyscallExperiment(),
        new PowerExperiment(),
        new IoExperiment(),
        RotExperiment.bitFlips(),
        RotExperiment.severeDamage(),
        new FullExperiment());
  }

  public static List<String> names() {
    return experiments().stream().map(Experiment::name).toList();
  }

  public CrashReport run() throws InterruptedException {
    List<CrashReport.Result> results = new ArrayList<>();
    for (Experiment experiment : experiments()) {
      boolean chosen =
          options.experiments().isEmpty() || options.experiments().contains(experiment.name());
      if (chosen) {
        results.add(run(experiment));
      }
    }
    return new CrashReport(options.seed(), results);
  }

  private CrashReport.Result run(Experiment experiment) throws InterruptedException {
    Optional<String> skipReason = experiment.skipReason();
    if (skipReason.isPresent()) {
      progress.printLine("not run: " + skipReason.get());
      return CrashReport.Result.notRun(experiment.name(), skipReason.get());
    }
    int count = options.count().orElse(experiment.defaultCount());
    progress.begin(experiment.name(), count);
    long before = System.nanoTime();
    Path folder = scratch.resolve(experiment.name());
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Trials trials =
        new Trials(experiment.name(), count, options.seed(), folder, options.keep(), progress);
    experiment.run(trials);
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - before);
    CrashReport.Result result =
        CrashReport.Result.of(experiment.name(), count, millis, trials.findings());
    progress.end();
    return result;
  }

  /** Returns a folder in memory if possible: no experiment here needs a real power failure. */
  private static Path scratchParent() {
    boolean inMemory =
        Files.isWritable(MEMORY_DISK)
            && MEMORY_DISK.toFile().getUsableSpace() >= MEMORY_DISK_FREE_BYTES_MIN;
    return inMemory ? MEMORY_DISK : Path.of(System.getProperty("java.io.tmpdir"));
  }

  @Override
  public void close() throws IOException {
    try {
      SmallDisk.unmountAllBelow(scratch);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    // Rename the scratch folder first, so that running trials lose their folder and their failures
    // are ignored.
    Path renamed = scratch.resolveSibling(scratch.getFileName() + ".ending");
    if (Files.isDirectory(scratch)) {
      Files.move(scratch, renamed);
      FolderRemoval.remove(renamed);
    }
  }
}
