package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Trial;
import io.echofield.swarmkit.tools.measure.Values;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Measures the cost of encryption by running the same nodes with and without it. */
final class EncryptionCost implements Benchmark {
  private static final Metric SIZE = new Metric("size", "bytes", LOWER);
  private static final Metric CPU = new Metric("CPU time to write and read", "µs", LOWER);
  private static final Metric FRAMES = new Metric("sent", "frames", LOWER);
  private static final Metric SENT = new Metric("traffic", "bytes", LOWER);

  private static final String PLAIN = "plain";
  private static final int NODES = 3;
  private static final int TASKS = 100;
  private static final int REPEATS = 200_000;
  private static final long HOUR_MILLIS = 3_600_000;
  private static final Map<String, LinkLimits> LINKS =
      new TreeMap<>(
          Map.of(
              "100 tasks by broker",
              VirtualSwarm.LAN,
              "100 tasks by radio",
              LinkLimits.radio(200, 16)));

  @Override
  public String name() {
    return "encryption";
  }

  @Override
  public String description() {
    return "Bytes and CPU time of a frame, and frames and bytes of three simulated nodes that run 100 tasks,"
        + " with encryption and without.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of();
  }

  @Override
  public Plan prepare(Values values, Path folder) {
    List<Trial> trials = new ArrayList<>();
    for (int entries : List.of(1, TASKS)) {
      String workload = entries == 1 ? "a frame with one task" : "a frame with 100 tasks";
      trials.add(new Trial(workload, Trial.OURS, _ -> measureFrame(entries, true)));
      trials.add(new Trial(workload, PLAIN, _ -> measureFrame(entries, false)));
    }
    LINKS.forEach((workload, limits) -> {
      AtomicLong seed = new AtomicLong();
      AtomicLong plainSeed = new AtomicLong();
      trials.add(
          new Trial(
              workload,
              Trial.OURS,
              _ -> measureTasks(startSwarm(seed.incrementAndGet(), limits, true))));
      trials.add(
          new Trial(
              workload,
              PLAIN,
              _ -> measureTasks(startSwarm(plainSeed.incrementAndGet(), limits, false))));
    });
    return new Plan(1, trials, List.of(), Map.of());
  }

  private static VirtualSwarm startSwarm(long seed, LinkLimits limits, boolean encrypted) {
    VirtualSwarm swarm = VirtualSwarm.closed(seed);
    if (encrypted) {
      swarm.encrypt();
    }
    swarm.tamper(new SyncPair.CompressionTamper());
    VirtualCell cell = swarm.cell("link", limits);
    for (int i = 0; i < NODES; i++) {
      swarm.node(cell);
    }
    swarm.startAll();
    swarm.run(HOUR_MILLIS);
    return swarm;
  }

  private static List<Measurement> measureFrame(int entries, boolean encrypted) {
    VirtualSwarm swarm = startSwarm(1, VirtualSwarm.LAN, encrypted);
    long before = swarm.node(0).core().ledger().arrivals();
    for (int i = 0; i < entries; i++) {
      swarm.node(0).add(swarm.node(1), "noop");
    }
    Message message =
        new Message.Entries(
            swarm.node(0).store().reader().arrivals(before, entries).stream()
                .map(StoredEntry::entry)
                .toList());
    FrameCodec codec = swarm.frames(swarm.node(0).author()).compressing();
    ThreadMXBean clock = ManagementFactory.getThreadMXBean();
    int repeats = REPEATS / (entries + 4);
    long start = clock.getCurrentThreadCpuTime();
    for (int i = 0; i < repeats; i++) {
      if (codec.decode(codec.encode(message, Optional.empty())) instanceof Decoded.Rejected) {
        throw new IllegalStateException("a frame was refused");
      }
    }
    return List.of(
        new Measurement(CPU, (clock.getCurrentThreadCpuTime() - start) / 1e3 / repeats),
        new Measurement(SIZE, codec.encode(message, Optional.empty()).size()));
  }

  private static List<Measurement> measureTasks(VirtualSwarm swarm) {
    VirtualCell cell = swarm.cell(0);
    long frames = cell.framesTotal();
    long bytes = cell.bytes;
    for (int i = 0; i < TASKS; i++) {
      swarm.node(0).add(swarm.node(1 + i % (NODES - 1)), "noop");
    }
    BooleanSupplier done =
        () ->
            swarm.nodes().stream().mapToInt(node -> node.executedJobs.size()).sum() == TASKS
                && swarm.converged();
    if (swarm.runUntil(done, 24 * HOUR_MILLIS) < 0) {
      throw new IllegalStateException("the tasks were not done after a day");
    }
    return List.of(
        new Measurement(FRAMES, (double) (cell.framesTotal() - frames)),
        new Measurement(SENT, (double) (cell.bytes - bytes)));
  }
}
