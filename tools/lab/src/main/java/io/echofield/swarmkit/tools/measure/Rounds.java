package io.echofield.swarmkit.tools.measure;

import io.echofield.swarmkit.machine.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs a benchmark. Each round runs all sides in turn, so that a slow minute of the machine affects
 * all of them. Not thread-safe.
 */
public final class Rounds {
  /** The default number of rounds. */
  public static final int DEFAULT = 5;

  public static final int MAX = 1_000;

  private final Path root;
  private final Consumer<String> progress;

  /**
   * Creates a runner.
   *
   * @param root a folder on the measured file system
   */
  public Rounds(Path root, Consumer<String> progress) {
    this.root = root;
    this.progress = progress;
  }

  /**
   * Runs a benchmark.
   *
   * @param rounds the number of recorded rounds, 1 to {@value #MAX}
   * @throws MeasureException if a side failed
   */
  public Measured run(Benchmark benchmark, Values values, int rounds)
      throws MeasureException, InterruptedException {
    Path folder = root.resolve(benchmark.name());
    double loadBefore = MeasuredMachine.load();
    List<AutoCloseable> helpers = new ArrayList<>();
    try {
      Path ready = Files.createDirectories(folder.resolve("ready"));
      progress.accept(benchmark.name() + ": getting ready");
      Plan plan = benchmark.prepare(values, ready);
      helpers.addAll(plan.helpers());
      plan.missing().forEach((peer, why) -> progress.accept(peer + " is not measured: " + why));
      Map<Series, List<Double>> numbers = new LinkedHashMap<>();
      for (int i = -plan.warmUps(); i < rounds; i++) {
        String round = i < 0 ? "warming up" : "round " + (i + 1) + " of " + rounds;
        for (Trial trial : plan.trials()) {
          String label = benchmark.name() + ", " + round + ": " + trial;
          for (Measurement reading : runTrial(trial, folder.resolve("trial"), label)) {
            Series series = new Series(trial.workload(), trial.side(), reading.metric());
            if (i >= 0) {
              List<Double> ofSeries = numbers.computeIfAbsent(series, s -> new ArrayList<>());
              if (reading.coversEarlierRounds()) {
                ofSeries.clear();
              }
              ofSeries.add(reading.value());
            }
          }
        }
      }
      Map<Series, Samples> samples = new LinkedHashMap<>();
      numbers.forEach((series, all) -> samples.put(series, new Samples(all)));
      return new Measured(
          benchmark,
          values,
          rounds,
          plan,
          samples,
          new Measured.Load(loadBefore, MeasuredMachine.load()));
    } catch (MeasureException | InterruptedException e) {
      throw e;
    } catch (Exception e) {
      throw new MeasureException(benchmark.name() + ": " + reason(e), e);
    } finally {
      helpers.forEach(this::close);
      removeFolder(folder);
    }
  }

  private void close(AutoCloseable helper) {
    try {
      helper.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      progress.accept("cannot stop a helper process: " + reason(e));
    }
  }

  private List<Measurement> runTrial(Trial trial, Path folder, String label)
      throws MeasureException, InterruptedException {
    try {
      Files.createDirectories(folder);
      // Collect the previous side's garbage before this one starts.
      System.gc();
      List<Measurement> readings = trial.work().run(folder);
      progress.accept(label + ": " + text(readings));
      return readings;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      throw new MeasureException(label + ": " + reason(e), e);
    } finally {
      removeFolder(folder);
    }
  }

  private void removeFolder(Path folder) {
    try {
      FolderRemoval.remove(folder);
    } catch (IOException e) {
      progress.accept("cannot remove " + folder + ": " + e.getMessage());
    }
  }

  private static String text(List<Measurement> readings) {
    List<String> texts = new ArrayList<>();
    for (Measurement reading : readings) {
      texts.add(
          reading.metric().name()
              + " "
              + NumberText.of(reading.value())
              + " "
              + reading.metric().unit());
    }
    return String.join(", ", texts);
  }

  private static String reason(Exception e) {
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }
}
