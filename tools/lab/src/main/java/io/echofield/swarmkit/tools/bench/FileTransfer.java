package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.Rsync;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.field.Wait;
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
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Measures file transfers between two agents over a fast, a frequently interrupted and a slow
 * connection.
 */
final class FileTransfer implements Benchmark {
  private static final Metric DESCRIPTORS = new Metric("further descriptors", "open", LOWER);
  private static final Metric SENDER_CPU = new Metric("CPU time of the sender", "ms/MB", LOWER);
  private static final Metric RECEIVER_CPU = new Metric("CPU time of the receiver", "ms/MB", LOWER);
  private static final Metric BROKER_CPU = new Metric("CPU time of the broker", "ms/MB", LOWER);
  private static final Metric SECONDS = new Metric("until it is done", "s", LOWER);
  private static final Metric BYTES = new Metric("bytes on the line", "x the file", LOWER);
  private static final Metric INTERRUPTIONS =
      new Metric("cuts and kills", "times", Metric.Better.HIGHER);

  private static final BenchParameter MEGABYTES =
      new BenchParameter("megabytes", "size of the file", 200, 1, 4_000);
  private static final BenchParameter MEGABITS =
      new BenchParameter("megabits", "speed of the fast link, in Mbit/s", 100, 1, 10_000);

  private static final BenchParameter FILES =
      new BenchParameter(
          "files", "only send 2 MB split into this many files; 0 runs all workloads", 0, 0, 10_000);
  private static final BenchParameter LINES =
      new BenchParameter(
          "lines", "1 tests only the fast link; 2 adds the interrupted and slow links", 2, 1, 2);

  private static final int MANY_FILES_TOTAL_BYTES = 2_000_000;
  private static final long MANY_FILES_BYTES_PER_SECOND = 50_000;
  private static final double CPU_GOAL = 0.5;
  private static final String FAST_LINK = "good line";
  static final long CUT_LINK_BYTES_PER_SECOND = 3_000_000;
  static final long CUT_EVERY_MILLIS = 20_000;
  private static final int CALL_BYTES = 512 * 1_024;
  private static final int POLLS_PER_CALL = 100;

  @Override
  public String name() {
    return "transfer";
  }

  @Override
  public String description() {
    return "CPU time and speed of a file transfer, compared with rsync; traffic when the"
        + " link drops every 20 s and both ends are killed; task latency on a saturated 100"
        + " kB/s link. Also 2 MB in 1, 100 and 1,000 files at 50 kB/s.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(MEGABYTES, MEGABITS, FILES, LINES);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    boolean rsync = Rsync.isInstalled();
    List<Trial> trials = new ArrayList<>();
    List<BenchTarget> targets = new ArrayList<>();
    int only = values.getInt(FILES);
    boolean all = values.getInt(LINES) > 1;
    if (only == 0) {
      Path file =
          RandomFile.write(folder.resolve("maps.tar"), 1_000_000L * values.getInt(MEGABYTES));
      long rate = values.get(MEGABITS) * 1_000_000 / 8;
      for (Build build : Build.all()) {
        TutorialSwarm swarm = swarm(folder.resolve("swarm-" + trials.size()), build);
        trials.add(new Trial(FAST_LINK, build.side(), _ -> measureFastLink(swarm, file, rate)));
        if (build.side().equals(Build.EARLIER)) {
          Stream.of(SENDER_CPU, RECEIVER_CPU).map(FileTransfer::target).forEach(targets::add);
        }
      }
      if (rsync) {
        trials.add(
            new Trial(FAST_LINK, Rsync.PROGRAM, where -> measureRsync(where, List.of(file), rate)));
      }
      if (all) {
        Path endless = RandomFile.write(folder.resolve("slow.tar"), 10_000_000);
        trials.add(new Trial("cut line", Trial.OURS, where -> measureInterruptedLink(where, file)));
        trials.add(
            new Trial(TaskDelay.WORKLOAD, Trial.OURS, where -> measureSlowLink(where, endless)));
      }
    }
    List<Integer> defaultCounts = all ? List.of(1, 100, 1_000) : List.of();
    for (int count : only == 0 ? defaultCounts : List.of(only)) {
      Path tiles = Files.createDirectory(folder.resolve("tiles-" + count));
      List<Path> files = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        files.add(RandomFile.write(tiles.resolve(i + ".png"), MANY_FILES_TOTAL_BYTES / count));
      }
      String workload = "2 MB, files: " + count;
      trials.add(new Trial(workload, Trial.OURS, where -> measureManyFiles(where, files)));
      if (rsync) {
        trials.add(
            new Trial(
                workload,
                Rsync.PROGRAM,
                where -> measureRsync(where, files, MANY_FILES_BYTES_PER_SECOND)));
      }
    }
    Map<String, String> missing = rsync ? Map.of() : Rsync.MISSING;
    return new Plan(0, trials, targets, Map.of("broker", "embedded"), missing, List.of());
  }

  private static BenchTarget target(Metric cpu) {
    return BenchTarget.relative(
        CPU_GOAL,
        new Series(FAST_LINK, Trial.OURS, cpu),
        new Series(FAST_LINK, Build.EARLIER, cpu));
  }

  private static TutorialSwarm swarm(Path folder, Build build)
      throws IOException, InterruptedException {
    return TutorialSwarm.create(folder, build, List.of(AgentPair.VAN));
  }

  /**
   * Measures a transfer over a fast connection. Each round starts the agents again, so the CPU time
   * includes compiling the transfer's code.
   */
  private static List<Measurement> measureFastLink(TutorialSwarm swarm, Path file, long rate)
      throws IOException, InterruptedException {
    Files.deleteIfExists(swarm.filesFolder(AgentPair.VAN).resolve(file.getFileName()));
    try (AgentPair pair = new AgentPair(swarm, rate)) {
      // Once a task is done, both agents have finished starting.
      var _ = pair.taskSeconds();
      Map<Metric, Long> before = cpuNanos(pair);
      long start = System.nanoTime();
      swarm.runCommand(
          pair.base(),
          "file",
          "put",
          "" + file,
          "--on",
          AgentPair.VAN,
          "--to",
          "" + pair.filesFolder());
      awaitPut(pair, file);
      Map<Metric, Long> after = cpuNanos(pair);
      List<Measurement> all =
          new ArrayList<>(speed(List.of(file), pair.filesFolder(), start, pair.proxy()));
      for (Metric cpu : List.of(SENDER_CPU, RECEIVER_CPU, BROKER_CPU)) {
        // Nanoseconds per byte equal milliseconds per megabyte.
        all.add(
            new Measurement(cpu, (double) (after.get(cpu) - before.get(cpu)) / Files.size(file)));
      }
      return all;
    }
  }

  private static List<Measurement> speed(List<Path> files, Path to, long startNanos, TcpProxy proxy)
      throws IOException {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return List.of(
        new Measurement(TaskDelay.SPEED, size(files) / 1e6 / seconds),
        new Measurement(SECONDS, seconds),
        trafficRatio(files, to, proxy));
  }

  private static long size(List<Path> files) {
    return files.stream().mapToLong(file -> file.toFile().length()).sum();
  }

  private static Measurement trafficRatio(List<Path> files, Path to, TcpProxy proxy)
      throws IOException {
    for (Path file : files) {
      if (Files.mismatch(file, to.resolve(file.getFileName())) >= 0) {
        throw new IOException("the copy differs from the original file");
      }
    }
    return new Measurement(
        BYTES, (double) (proxy.bytesFromTarget() + proxy.bytesToTarget()) / size(files));
  }

  /** Measures the same transfer with rsync, whose daemon neither encrypts nor signs. */
  private static List<Measurement> measureRsync(Path folder, List<Path> files, long rate)
      throws IOException, InterruptedException {
    Path file = files.getFirst();
    Path to = Files.createDirectory(folder.resolve("maps"));
    int port = FreePort.find();
    Rsync daemon = Rsync.serve(folder, file.getParent(), port);
    try (daemon;
        TcpProxy proxy = TcpProxy.to(port)) {
      proxy.limitRate(rate);
      String names = files.size() == 1 ? file.getFileName().toString() : "*";
      long start = System.nanoTime();
      Rsync.fetch(proxy.port(), names, to);
      return speed(files, to, start, proxy);
    }
  }

  /**
   * Measures a transfer that is repeatedly disconnected. Between disconnects, the receiver and the
   * sender are killed in turn.
   */
  private static List<Measurement> measureInterruptedLink(Path folder, Path file)
      throws IOException, InterruptedException {
    try (AgentPair pair =
        new AgentPair(swarm(folder, Build.current()), CUT_LINK_BYTES_PER_SECOND)) {
      String task = put(pair, file);
      long start = System.nanoTime();
      int breaks = 0;
      while (!pair.isDone(task)) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        if (millis > AgentPair.WAIT_MILLIS_MAX) {
          throw new IOException("timed out waiting for the file");
        } else if (millis < (breaks + 1) * CUT_EVERY_MILLIS / 2) {
          TimeUnit.MILLISECONDS.sleep(200);
        } else if (++breaks % 2 == 0) {
          pair.proxy().cut();
          TimeUnit.SECONDS.sleep(1);
          pair.proxy().heal();
        } else {
          pair.kill(breaks % 4 == 1);
        }
      }
      return List.of(
          new Measurement(SECONDS, (System.nanoTime() - start) / 1e9),
          new Measurement(INTERRUPTIONS, breaks),
          trafficRatio(List.of(file), pair.filesFolder(), pair.proxy()));
    }
  }

  private static List<Measurement> measureSlowLink(Path folder, Path file)
      throws IOException, InterruptedException {
    try (AgentPair pair =
        new AgentPair(swarm(folder, Build.current()), TaskDelay.BYTES_PER_SECOND)) {
      return TaskDelay.measure(
          pair,
          () -> {
            var _ = put(pair, file);
          },
          pair.proxy()::bytesFromTarget);
    }
  }

  /**
   * Measures a transfer of many files. They are queued while the receiver is stopped, so the
   * connection also carries their tasks.
   */
  private static List<Measurement> measureManyFiles(Path folder, List<Path> files)
      throws IOException, InterruptedException {
    try (AgentPair pair =
        new AgentPair(swarm(folder, Build.current()), MANY_FILES_BYTES_PER_SECOND)) {
      int idle = pair.van().descriptors();
      pair.van().close();
      List<String> tasks = new ArrayList<>();
      for (Path file : files) {
        tasks.add(put(pair, file));
      }
      pair.startVan();
      long start = System.nanoTime();
      int descriptorsMax = idle;
      List<Double> delays = new ArrayList<>();
      while (!tasks.isEmpty()) {
        descriptorsMax = Math.max(descriptorsMax, pair.van().descriptors());
        if (System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(AgentPair.WAIT_MILLIS_MAX)) {
          throw new IOException("timed out waiting for the files");
        } else if (pair.isDone(tasks.getFirst())) {
          tasks.removeFirst();
        } else if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(5L * (delays.size() + 1))) {
          delays.add(pair.taskSeconds());
        } else {
          TimeUnit.MILLISECONDS.sleep(100);
        }
      }
      List<Measurement> all =
          new ArrayList<>(speed(files, pair.filesFolder(), start, pair.proxy()));
      Collections.sort(delays);
      all.add(new Measurement(TaskDelay.DELAY, delays.get(delays.size() / 2)));
      all.add(new Measurement(TaskDelay.WORST_DELAY, delays.getLast()));
      all.add(new Measurement(DESCRIPTORS, descriptorsMax - idle));
      return all;
    }
  }

  /**
   * Makes calls like those of {@code file put}, without a process for each file; returns the task's
   * ID.
   */
  private static String put(AgentPair pair, Path file) throws IOException {
    long size = Files.size(file);
    String upload = UUID.randomUUID().toString();
    String id = "";
    try (InputStream in = Files.newInputStream(file)) {
      for (long offset = 0; offset < size; offset += CALL_BYTES) {
        String bytes = Base64.getEncoder().encodeToString(in.readNBytes(CALL_BYTES));
        id =
            pair.base()
                .call(
                    "file.upload",
                    Map.of("id", upload, "size", size, "offset", offset, "bytes", bytes))
                .text("file");
      }
    }
    Map<String, String> parameters =
        Map.of(
            Transfer.FILE,
            id,
            Transfer.SIZE,
            "" + size,
            Transfer.PATH,
            pair.filesFolder() + "/" + file.getFileName());
    return pair.base()
        .call(
            "task.add",
            Map.of(
                "action",
                TransferKind.PUT.action().text(),
                "on",
                AgentPair.VAN,
                "params",
                parameters,
                "unchecked",
                true))
        .text("id");
  }

  /**
   * Waits for the newest transfer to finish. Polls the base rarely, because each answer adds to its
   * CPU time.
   */
  private static void awaitPut(AgentPair pair, Path file) throws IOException, InterruptedException {
    String task = pair.base().call("file.list", Map.of()).docs("transfers").getFirst().text("id");
    Path copy = pair.filesFolder().resolve(file.getFileName());
    AtomicInteger polls = new AtomicInteger();
    Wait.until(
        "the file has arrived",
        AgentPair.WAIT_MILLIS_MAX,
        () ->
            (Files.exists(copy) || polls.incrementAndGet() % POLLS_PER_CALL == 0)
                && pair.isDone(task));
  }

  private static Map<Metric, Long> cpuNanos(AgentPair pair) throws IOException {
    return Map.of(
        SENDER_CPU,
        pair.base().cpuNanos(),
        RECEIVER_CPU,
        pair.van().cpuNanos(),
        BROKER_CPU,
        pair.base().brokerCpuNanos());
  }
}
