package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures how a program collects a batch of files over a line. */
final class CollectRun {
  static final Metric BYTES = new Metric("bytes on the line", "x the files", LOWER);

  static final Metric ARRIVED = new Metric("until all have arrived", "s", LOWER);
  private static final Metric DELETED = new Metric("until all are deleted", "s", LOWER);
  static final Metric STATION_CPU = new Metric("CPU time of the station", "s", LOWER);
  static final Metric BASE_CPU = new Metric("CPU time of the base", "s", LOWER);
  private static final Metric CUTS = new Metric("cuts", "times", LOWER);
  private static final long POLL_MILLIS = 100;
  private static final long CUT_MILLIS = 1_000;

  /**
   * The files to send, and the line that carries them.
   *
   * @param idleSeconds the pause after which RAM is measured; 0 if it is not
   */
  record Workload(
      String name,
      FileBatch files,
      long bytesPerSecond,
      boolean isCut,
      long roundTripMillis,
      int idleSeconds) {
    Workload(String name, FileBatch files, long bytesPerSecond, boolean isCut) {
      this(name, files, bytesPerSecond, isCut, 0, 0);
    }
  }

  private final Workload workload;
  private final Collector collector;
  private final long startNanos = System.nanoTime();
  private int cuts;

  private CollectRun(Workload workload, Collector collector) {
    this.workload = workload;
    this.collector = collector;
  }

  static List<Measurement> measure(Workload workload, Collector.Factory program, Path home)
      throws IOException, InterruptedException {
    Path source = Files.createDirectory(home.resolve("camera"));
    workload.files().write(home);
    try (Collector collector = program.start(home, source)) {
      collector.proxy().limitRate(workload.bytesPerSecond());
      collector.proxy().setDelay(workload.roundTripMillis() / 2);
      List<Measurement> before = collector.memory("before");
      List<Measurement> all = new CollectRun(workload, collector).collect(home, source);
      workload.files().verify(collector.target());
      if (workload.idleSeconds() > 0 && !before.isEmpty()) {
        TimeUnit.SECONDS.sleep(workload.idleSeconds());
        all.addAll(before);
        all.addAll(collector.memory("after"));
      }
      return all;
    }
  }

  private List<Measurement> collect(Path home, Path source)
      throws IOException, InterruptedException {
    FileBatch files = workload.files();
    long bytesBefore = lineBytes();
    Collector.CpuTime before = collector.sampleCpu();
    files.move(home, source);
    collector.send();
    List<Measurement> all = new ArrayList<>();
    all.add(await(ARRIVED, files.arrivedIn(collector.target())));
    if (collector.deletes()) {
      all.add(await(DELETED, files.deletedFrom(source)));
    }
    collector.finish();
    Collector.CpuTime after = collector.sampleCpu();
    all.add(new Measurement(BYTES, (double) (lineBytes() - bytesBefore) / files.bytes()));
    all.add(new Measurement(STATION_CPU, (after.stationNanos() - before.stationNanos()) / 1e9));
    all.add(new Measurement(BASE_CPU, (after.baseNanos() - before.baseNanos()) / 1e9));
    if (workload.isCut()) {
      all.add(new Measurement(CUTS, cuts));
    }
    return all;
  }

  /**
   * Waits for a condition, cuts the line when that is due, and returns the time since the start.
   */
  private Measurement await(Metric metric, Wait.Condition condition)
      throws IOException, InterruptedException {
    while (!condition.isMet()) {
      var _ = collector.sampleCpu();
      long nextCutMillis = FileTransfer.CUT_EVERY_MILLIS / 2 + cuts * FileTransfer.CUT_EVERY_MILLIS;
      if (elapsedMillis() > AgentPair.WAIT_MILLIS_MAX) {
        throw new IOException("timed out waiting " + metric.name());
      } else if (workload.isCut() && elapsedMillis() >= nextCutMillis) {
        cuts++;
        collector.proxy().cut();
        TimeUnit.MILLISECONDS.sleep(CUT_MILLIS);
        collector.proxy().heal();
      } else {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    }
    return new Measurement(metric, elapsedMillis() / 1e3);
  }

  private long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  private long lineBytes() {
    return collector.proxy().bytesToTarget() + collector.proxy().bytesFromTarget();
  }
}
