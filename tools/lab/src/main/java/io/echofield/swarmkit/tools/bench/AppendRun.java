package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.HIGHER;
import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.lab.CoreLikeWrites.Turn;
import io.echofield.swarmkit.tools.measure.DiskWrites;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Measures how fast one {@link DurableLog} appends a list of entries.
 *
 * <p>The writers form a closed loop: each submits its next entry when the previous one is
 * acknowledged. Entries that queue while one group is made durable form the next group; since all
 * writers of a group are acknowledged together, it has one entry of each. A single thread does
 * everything, as in a node: threads that wake each other would measure the scheduler.
 */
final class AppendRun {
  /** Rate over all entries, including the log's background work during that time. */
  static final Metric ACKNOWLEDGED_RATE = new Metric("acknowledged", "entries/s", HIGHER);

  /** Rate over the first {@value #BURST_ENTRIES} entries. */
  static final Metric BURST_RATE = new Metric("burst", "entries/s", HIGHER);

  /** Bytes handed to the file system until the log was closed. */
  static final Metric WRITTEN_BYTES = new Metric("written", "bytes/entry", LOWER);

  /**
   * Bytes that the device received during the run, including writes of the file system and other
   * processes.
   */
  static final Metric DEVICE_BYTES = new Metric("device", "bytes/entry", LOWER);

  /** Total size of the log's files after it is closed. */
  static final Metric ON_DISK = new Metric("on disk", "bytes/entry", LOWER);

  /** Number of entries in a burst; too few to fill our store's first journal segment. */
  static final int BURST_ENTRIES = 5_000;

  /** Opens the log under test in an empty folder. */
  interface Opener {
    DurableLog open(Path folder) throws Exception;
  }

  private AppendRun() {}

  static List<Measurement> measure(Opener opener, Path folder, List<Turn> turns, int writers)
      throws Exception {
    List<Measurement> readings = new ArrayList<>();
    OptionalLong written;
    OptionalLong device;
    try (DurableLog log = opener.open(folder)) {
      written = DiskWrites.ofProcess();
      device = DiskWrites.ofDevice(folder);
      long start = System.nanoTime();
      append(log, turns.subList(0, burstSize(turns)), writers);
      long burstEnd = System.nanoTime();
      append(log, turns.subList(burstSize(turns), turns.size()), writers);
      long end = System.nanoTime();
      readings.add(new Measurement(ACKNOWLEDGED_RATE, perSecond(turns.size(), end - start)));
      readings.add(new Measurement(BURST_RATE, perSecond(burstSize(turns), burstEnd - start)));
    }
    difference(written, DiskWrites.ofProcess())
        .ifPresent(bytes -> readings.add(perEntry(WRITTEN_BYTES, bytes, turns)));
    difference(device, DiskWrites.ofDevice(folder))
        .ifPresent(bytes -> readings.add(perEntry(DEVICE_BYTES, bytes, turns)));
    readings.add(perEntry(ON_DISK, folderBytes(folder), turns));
    return readings;
  }

  private static void append(DurableLog log, List<Turn> turns, int writers) throws Exception {
    for (int at = 0; at < turns.size(); at += writers) {
      log.append(turns.subList(at, Math.min(at + writers, turns.size())));
    }
  }

  private static OptionalLong difference(OptionalLong before, OptionalLong after) {
    return before.isPresent() && after.isPresent()
        ? OptionalLong.of(after.getAsLong() - before.getAsLong())
        : OptionalLong.empty();
  }

  private static Measurement perEntry(Metric metric, long bytes, List<Turn> turns) {
    return new Measurement(metric, (double) bytes / turns.size());
  }

  private static int burstSize(List<Turn> turns) {
    return Math.min(BURST_ENTRIES, turns.size());
  }

  private static double perSecond(int entries, long nanos) {
    return entries * 1e9 / nanos;
  }

  /** Returns the total size of the files in a folder. */
  private static long folderBytes(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.map(Path::toFile).filter(File::isFile).mapToLong(File::length).sum();
    }
  }
}
