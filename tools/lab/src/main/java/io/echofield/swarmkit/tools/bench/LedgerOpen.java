package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.FolderRemoval;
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
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Measures what a large ledger costs a small node: filling it, opening it after a kill and after a
 * clean stop, and compacting it, each in a separate process with an agent's flags.
 */
final class LedgerOpen implements Benchmark {
  static final String FILL = "fill";
  static final String OPEN_AFTER_KILL = "open after kill -9";
  static final String OPEN_AFTER_STOP = "open after a stop";
  static final String COMPACT = "compact";
  static final String OPEN_AFTER_COMPACT = "open when compact";

  /** Duration of the measured step: filling, opening or compacting. */
  static final Metric TIME = new Metric("time", "s", LOWER);

  /** Live objects of the whole process with the store open. */
  static final Metric HEAP = new Metric("heap", "MB", LOWER);

  static final Metric DISK = new Metric("on disk", "MB", LOWER);
  static final Metric DISK_BEFORE = new Metric("on disk before", "MB", LOWER);

  private static final double MEGABYTE = 1e6;

  private static final BenchParameter ENTRIES =
      new BenchParameter("entries", "number of ledger entries", 1_000_000, 1, 100_000_000);

  @Override
  public String name() {
    return "ledger-open";
  }

  @Override
  public String description() {
    return "A big ledger in processes with an agent's flags (-Xmx128m): seconds to fill it, to open"
        + " it after kill -9 and after a stop, and to compact it; heap and size on disk.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(ENTRIES);
  }

  /**
   * Returns a plan without warm-up, because a starting agent is cold. The trials of a round share
   * one store.
   */
  @Override
  public Plan prepare(Values values, Path folder) {
    long entries = values.get(ENTRIES);
    Path store = folder.resolve("store");
    List<BenchTarget> targets =
        List.of(
            BenchTarget.absolute(2, new Series(OPEN_AFTER_STOP, Trial.OURS, TIME)),
            BenchTarget.absolute(10, new Series(OPEN_AFTER_KILL, Trial.OURS, TIME)),
            BenchTarget.absolute(128, new Series(OPEN_AFTER_KILL, Trial.OURS, HEAP)));
    List<Trial> trials =
        List.of(
            new Trial(FILL, Trial.OURS, _ -> fill(store, entries)),
            new Trial(OPEN_AFTER_KILL, Trial.OURS, _ -> open(store, entries)),
            new Trial(OPEN_AFTER_STOP, Trial.OURS, _ -> open(store, entries)),
            new Trial(COMPACT, Trial.OURS, _ -> compact(store)),
            new Trial(OPEN_AFTER_COMPACT, Trial.OURS, _ -> open(store, entries)));
    return new Plan(0, trials, targets, Map.of());
  }

  /** Fills a new store in a child process, and then kills that process. */
  private static List<Measurement> fill(Path store, long entries)
      throws IOException, InterruptedException {
    FolderRemoval.remove(store);
    try (MeasuredJvm child = child(LedgerChild.FILL, store.toString(), Long.toString(entries))) {
      child.kill();
      return List.of(
          new Measurement(TIME, child.number(LedgerChild.SECONDS)),
          megabytes(HEAP, child, LedgerChild.HEAP_BYTES),
          megabytes(DISK, child, LedgerChild.DISK_BYTES));
    }
  }

  private static List<Measurement> open(Path store, long entries)
      throws IOException, InterruptedException {
    try (MeasuredJvm child = child(LedgerChild.OPEN, store.toString())) {
      long found = (long) child.number(LedgerChild.ENTRIES);
      if (found != entries) {
        throw new IOException(
            Texts.format("%d entries were acknowledged, but the store has %d", entries, found));
      }
      return List.of(
          new Measurement(TIME, child.number(LedgerChild.SECONDS)),
          megabytes(HEAP, child, LedgerChild.HEAP_BYTES));
    }
  }

  private static List<Measurement> compact(Path store) throws IOException, InterruptedException {
    try (MeasuredJvm child = child(LedgerChild.COMPACT, store.toString())) {
      return List.of(
          new Measurement(TIME, child.number(LedgerChild.SECONDS)),
          megabytes(HEAP, child, LedgerChild.HEAP_BYTES),
          megabytes(DISK_BEFORE, child, LedgerChild.DISK_BYTES_BEFORE),
          megabytes(DISK, child, LedgerChild.DISK_BYTES));
    }
  }

  private static MeasuredJvm child(String... arguments) throws IOException, InterruptedException {
    return MeasuredJvm.run(LedgerChild.class, arguments);
  }

  private static Measurement megabytes(Metric metric, MeasuredJvm child, String number)
      throws IOException {
    return new Measurement(metric, child.number(number) / MEGABYTE);
  }
}
