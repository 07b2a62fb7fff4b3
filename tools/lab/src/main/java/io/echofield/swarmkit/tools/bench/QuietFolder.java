package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures the heap and the idle CPU time that files cost if they stay on the station. */
final class QuietFolder {
  /** The member that runs beside the station, without {@code collect}. */
  static final String CONTROL = "control";

  private static final Metric IDLE_CPU = idleMetric("idle CPU time of the station");
  private static final Metric THREADS_CPU = idleMetric("of that in the threads of collect");
  private static final Metric CONTROL_CPU = idleMetric("idle CPU time without collect");

  /** The first heap figures are for this fraction of the files. */
  private static final int FIRST_BATCH_DIVISOR = 100;

  private QuietFolder() {}

  private static Metric idleMetric(String name) {
    return new Metric(name, "ms a minute", LOWER);
  }

  static List<Measurement> measure(TutorialSwarm swarm, FileBatch files, int idleSeconds, Path home)
      throws IOException, InterruptedException {
    Path source = Files.createDirectory(home.resolve("camera"));
    int few = files.count() / FIRST_BATCH_DIVISOR;
    List<Measurement> all = new ArrayList<>();
    try (EchoCollector collector = new EchoCollector(swarm, home, source, false);
        FieldNode control = swarm.startVan(CONTROL, swarm.port())) {
      AgentPair pair = collector.pair();
      TutorialSwarm.awaitContact(pair.base(), control);
      collect(collector, new FileBatch("first", few, files.fileBytes()), home, source);
      all.addAll(measureHeaps(pair, few));
      collect(
          collector, new FileBatch("rest", files.count() - few, files.fileBytes()), home, source);
      all.addAll(measureHeaps(pair, files.count()));
      all.addAll(measureIdle(pair.van(), control, idleSeconds));
    }
    return all;
  }

  private static void collect(EchoCollector collector, FileBatch files, Path home, Path source)
      throws IOException, InterruptedException {
    if (files.count() == 0) {
      return;
    }
    files.write(home);
    files.move(home, source);
    Wait.until(
        "all files have arrived", AgentPair.WAIT_MILLIS_MAX, files.arrivedIn(collector.target()));
    FieldNode station = collector.pair().van();
    Wait.until(
        "the station has its receipts",
        AgentPair.WAIT_MILLIS_MAX,
        () ->
            station.call("file.list", Map.of()).docs("sources").stream()
                .allMatch(row -> row.as(SourceRow.class).isIdle()));
    files.verify(collector.target());
  }

  /** Returns the live heap of both agents; nothing without the JDK's jcmd. */
  private static List<Measurement> measureHeaps(AgentPair pair, int files) throws IOException {
    List<Measurement> all = new ArrayList<>();
    pair.van().heapBytes().ifPresent(bytes -> all.add(heap("station", files, bytes)));
    pair.base().heapBytes().ifPresent(bytes -> all.add(heap("base", files, bytes)));
    return all;
  }

  private static Measurement heap(String end, int files, long bytes) {
    String name = Texts.format("heap of the %s with %,d files", end, files);
    return new Measurement(new Metric(name, "MB", LOWER), bytes / 1e6);
  }

  private static List<Measurement> measureIdle(FieldNode station, FieldNode control, int seconds)
      throws IOException, InterruptedException {
    long stationBefore = station.cpuNanos();
    long threadsBefore = station.collectThreadsCpuNanos();
    long controlBefore = control.cpuNanos();
    TimeUnit.SECONDS.sleep(seconds);
    double scale = 60 / 1e6 / seconds;
    return List.of(
        new Measurement(IDLE_CPU, (station.cpuNanos() - stationBefore) * scale),
        new Measurement(THREADS_CPU, (station.collectThreadsCpuNanos() - threadsBefore) * scale),
        new Measurement(CONTROL_CPU, (control.cpuNanos() - controlBefore) * scale));
  }
}
