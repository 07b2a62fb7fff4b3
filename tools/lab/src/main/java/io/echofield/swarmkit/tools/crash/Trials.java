package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs the trials of one experiment, each in its own temporary folder.
 *
 * <p>The i-th trial has the experiment's seed plus i. To replay a failed one, start with its seed.
 */
final class Trials {
  private final String experiment;
  private final int count;
  private final long seed;
  private final Path scratch;
  private final Optional<Path> keepFolder;
  private final TrialResults findings = new TrialResults();
  private final TrialProgress progress;

  /**
   * Prepares trials.
   *
   * @param count how much to run, in the experiment's unit
   * @param scratch the parent of all trial folders
   * @param keepFolder where to keep folders of failed trials
   */
  Trials(
      String experiment,
      int count,
      long seed,
      Path scratch,
      Optional<Path> keepFolder,
      TrialProgress progress) {
    this.experiment = experiment;
    this.count = count;
    this.seed = seed;
    this.scratch = scratch;
    this.keepFolder = keepFolder;
    this.progress = progress;
  }

  /** One trial. */
  interface Trial {
    /**
     * Runs {@code count} units of the experiment in an empty folder.
     *
     * @throws InvariantViolation at the first failure
     */
    void run(long seed, int count, Path folder)
        throws InvariantViolation, IOException, InterruptedException;
  }

  TrialResults findings() {
    return findings;
  }

  /** A folder that all trials share. */
  Path scratch() {
    return scratch;
  }

  /** Reports one finished unit of the experiment. Thread-safe. */
  void tick() {
    progress.tick();
  }

  /** Runs trials of this size until the count is reached. */
  void runAll(int perTrial, Trial trial) throws InterruptedException {
    for (PlannedTrial planned : plan(perTrial)) {
      run(planned, trial);
    }
  }

  /** Runs several trials at a time. */
  void runAll(int perTrial, int parallelism, Trial trial) throws InterruptedException {
    ExecutorService executor = Executors.newFixedThreadPool(parallelism);
    try {
      List<Future<?>> running = new ArrayList<>();
      for (PlannedTrial planned : plan(perTrial)) {
        running.add(
            executor.submit(() -> {
              run(planned, trial);
              return null;
            }));
      }
      for (Future<?> one : running) {
        one.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } finally {
      executor.shutdownNow();
    }
  }

  private record PlannedTrial(long seed, int count) {}

  private List<PlannedTrial> plan(int perTrial) {
    List<PlannedTrial> plan = new ArrayList<>();
    for (int plannedCount = 0; plannedCount < count; plannedCount += perTrial) {
      plan.add(new PlannedTrial(seed + plan.size(), Math.min(perTrial, count - plannedCount)));
    }
    return plan;
  }

  private void run(PlannedTrial planned, Trial trial) throws InterruptedException {
    if (findings.hasReachedFailureLimit()) {
      return;
    }
    Path folder = scratch.resolve(experiment + "-" + planned.seed());
    try {
      Files.createDirectories(folder);
      trial.run(planned.seed(), planned.count(), folder);
    } catch (InvariantViolation e) {
      fail(planned, e.getMessage(), e.folder());
    } catch (IOException | RuntimeException e) {
      fail(planned, "the test itself failed: " + e, folder);
    } finally {
      remove(folder);
    }
  }

  private void fail(PlannedTrial planned, String description, Path folder) {
    if (!Files.isDirectory(scratch())) {
      return; // The test was stopped, which removes the scratch folder.
    }
    Optional<Path> kept = Optional.empty();
    if (keepFolder.isPresent()) {
      Path target = keepFolder.get().resolve(experiment + "-" + planned.seed());
      try {
        kept = Optional.of(Folders.copy(folder, target));
      } catch (IOException e) {
        findings.count("folders that could not be kept");
      }
    }
    String replay =
        Texts.format(
            "echofield crash-test %s --count %d --seed %d",
            experiment, planned.count(), planned.seed());
    findings.fail(new TrialResults.Failure(planned.seed(), description, replay, kept));
    progress.printLine("failed: " + description + "; repeat: " + replay);
  }

  private void remove(Path folder) {
    try {
      FolderRemoval.remove(folder);
    } catch (IOException e) {
      findings.count("folders that could not be removed");
    }
  }
}
