package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.feature.transfer.Transfer;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldNode;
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
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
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
  private static final Metric SPEED = new Metric("speed", "MB/s", Metric.Better.HIGHER);
  private static final Metric SENDER_CPU = new Metric("CPU time of the sender", "ms/MB", LOWER);
  private static final Metric RECEIVER_CPU = new Metric("CPU time of the receiver", "ms/MB", LOWER);
  private static final Metric BROKER_CPU = new Metric("CPU time of the broker", "ms/MB", LOWER);
  private static final Metric SECONDS = new Metric("until it is done", "s", LOWER);
  private static final Metric BYTES = new Metric("bytes on the line", "x the file", LOWER);
  private static final Metric INTERRUPTIONS =
      new Metric("cuts and kills", "times", Metric.Better.HIGHER);
  private static final Metric IDLE = new Metric("a task on the idle line", "s", LOWER);
  private static final Metric DELAY = new Metric("a task on the full line", "s", LOWER);
  private static final Metric WORST_DELAY = new Metric("the slowest such task", "s", LOWER);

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
  private static final String VAN = "van";
  private static final double CPU_GOAL = 0.5;
  private static final String FAST_LINK = "good line";
  private static final Path RSYNC = Path.of("/usr/bin/rsync");
  private static final long CUT_LINK_BYTES_PER_SECOND = 3_000_000;
  private static final long SLOW_LINK_BYTES_PER_SECOND = 100_000;
  private static final long CUT_EVERY_MILLIS = 20_000;
  private static final long WAIT_MILLIS_MAX = 1_800_000;
  private static final int CALL_BYTES = 512 * 1_024;
  private static final int TASKS = 10;
  private static final int POLLS_PER_CALL = 100;

  @Override
  public String name() {
    return "transfer";
  }

  @Override
  public String description() {
    return "CPU time and speed of a file transfer, compared with rsync; traffic when the"
        + " link drops every 20 s and both ends are killed; task latency on a saturated 100"
        + " kB/s link. Also 2 MB in 1, 100 and 1,000 files at 50 kB/s."
        + " Also 2 MB in 1, 100 and 1,000 files at 50 kB/s.";
  }

  @Override
  public List<BenchParameter> parameters() {
    return List.of(MEGABYTES, MEGABITS, FILES, LINES);
  }

  @Override
  public Plan prepare(Values values, Path folder) throws IOException, InterruptedException {
    boolean rsync = Files.isExecutable(RSYNC);
    List<Trial> trials = new ArrayList<>();
    List<BenchTarget> targets = new ArrayList<>();
    int only = values.getInt(FILES);
    boolean all = values.getInt(LINES) > 1;
    if (only == 0) {
      Path file =
          writeRandomFile(folder.resolve("maps.tar"), 1_000_000L * values.getInt(MEGABYTES));
      long rate = values.get(MEGABITS) * 1_000_000 / 8;
      for (Build build : Build.all()) {
        TutorialSwarm swarm = swarm(folder.resolve("swarm-" + trials.size()), build);
        trials.add(
            new Trial(FAST_LINK, build.side(), unused -> measureFastLink(swarm, file, rate)));
        if (build.side().equals(Build.EARLIER)) {
          Stream.of(SENDER_CPU, RECEIVER_CPU).map(FileTransfer::target).forEach(targets::add);
        }
      }
      if (rsync) {
        trials.add(
            new Trial(FAST_LINK, "rsync", where -> measureRsync(where, List.of(file), rate)));
      }
      if (all) {
        Path endless = writeRandomFile(folder.resolve("slow.tar"), 10_000_000);
        trials.add(new Trial("cut line", Trial.OURS, where -> measureInterruptedLink(where, file)));
        trials.add(new Trial("100 kB/s", Trial.OURS, where -> measureSlowLink(where, endless)));
      }
    }
    List<Integer> defaultCounts = all ? List.of(1, 100, 1_000) : List.of();
    for (int count : only == 0 ? defaultCounts : List.of(only)) {
      Path tiles = Files.createDirectory(folder.resolve("tiles-" + count));
      List<Path> files = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        files.add(writeRandomFile(tiles.resolve(i + ".png"), MANY_FILES_TOTAL_BYTES / count));
      }
      String workload = "2 MB, files: " + count;
      trials.add(new Trial(workload, Trial.OURS, where -> measureManyFiles(where, files)));
      if (rsync) {
        trials.add(
            new Trial(
                workload,
                "rsync",
                where -> measureRsync(where, files, MANY_FILES_BYTES_PER_SECOND)));
      }
    }
    Map<String, String> missing =
        rsync ? Map.of() : Map.of("rsync", "it is not installed; apt-get install rsync");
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
    return TutorialSwarm.create(folder, build, List.of(VAN));
  }

  private static Path writeRandomFile(Path file, long size) throws IOException {
    SplittableRandom random = new SplittableRandom(file.getFileName().toString().hashCode());
    byte[] bytes = new byte[(int) Math.min(size, 1_000_000)];
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long at = 0; at < size; at += bytes.length) {
        random.nextBytes(bytes);
        out.write(bytes);
      }
    }
    return file;
  }

  /**
   * Measures a transfer over a fast connection. Each round starts the agents again, so the CPU time
   * includes compiling the transfer's code.
   */
  private static List<Measurement> measureFastLink(TutorialSwarm swarm, Path file, long rate)
      throws IOException, InterruptedException {
    Files.deleteIfExists(swarm.filesFolder(VAN).resolve(file.getFileName()));
    try (Pair pair = new Pair(swarm, rate)) {
      // Once a task is done, both agents have finished starting.
      double unused = pair.taskSeconds();
      Map<Metric, Long> before = pair.cpuNanos();
      long start = System.nanoTime();
      swarm.runCommand(
          pair.base, "file", "put", "" + file, "--on", VAN, "--to", "" + pair.targetFolder);
      pair.awaitPut(file);
      Map<Metric, Long> after = pair.cpuNanos();
      List<Measurement> all =
          new ArrayList<>(speed(List.of(file), pair.targetFolder, start, pair.proxy));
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
        new Measurement(SPEED, size(files) / 1e6 / seconds),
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
    Path file = files.get(0);
    Path to = Files.createDirectory(folder.resolve("maps"));
    Path config = folder.resolve("rsyncd.conf");
    Files.writeString(
        config,
        "use chroot = no\n%s[maps]\npath = %s\n"
            .formatted(ThisUser.isRoot() ? "uid = 0\ngid = 0\n" : "", file.getParent()));
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Process daemon =
        startRsync(
            "--daemon",
            "--no-detach",
            "--address=127.0.0.1",
            "--port=" + port,
            "--config=" + config);
    try (TcpProxy proxy = TcpProxy.to(port)) {
      proxy.limitRate(rate);
      String module = "rsync://127.0.0.1:" + proxy.port() + "/maps/";
      String names = files.size() == 1 ? file.getFileName().toString() : "*";
      long start = System.nanoTime();
      for (int tries = 0; startRsync("--fsync", module + names, to + "/").waitFor() != 0; tries++) {
        if (tries > TASKS) {
          throw new IOException("rsync failed to copy the file");
        }
        TimeUnit.SECONDS.sleep(1); // The daemon may still be starting.
        start = System.nanoTime();
      }
      return speed(files, to, start, proxy);
    } finally {
      daemon.destroyForcibly();
    }
  }

  private static Process startRsync(String... arguments) throws IOException {
    return new ProcessBuilder(
            Stream.concat(Stream.of(RSYNC.toString()), Stream.of(arguments)).toList())
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  /**
   * Measures a transfer that is repeatedly disconnected. Between disconnects, the receiver and the
   * sender are killed in turn.
   */
  private static List<Measurement> measureInterruptedLink(Path folder, Path file)
      throws IOException, InterruptedException {
    try (Pair pair = new Pair(swarm(folder, Build.current()), CUT_LINK_BYTES_PER_SECOND)) {
      String task = pair.put(file);
      long start = System.nanoTime();
      int breaks = 0;
      while (!pair.isDone(task)) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        if (millis > WAIT_MILLIS_MAX) {
          throw new IOException("timed out waiting for the file");
        } else if (millis < (breaks + 1) * CUT_EVERY_MILLIS / 2) {
          TimeUnit.MILLISECONDS.sleep(200);
        } else if (++breaks % 2 == 0) {
          pair.proxy.cut();
          TimeUnit.SECONDS.sleep(1);
          pair.proxy.heal();
        } else {
          pair.kill(breaks % 4 == 1);
        }
      }
      return List.of(
          new Measurement(SECONDS, (System.nanoTime() - start) / 1e9),
          new Measurement(INTERRUPTIONS, breaks),
          trafficRatio(List.of(file), pair.targetFolder, pair.proxy));
    }
  }

  private static List<Measurement> measureSlowLink(Path folder, Path file)
      throws IOException, InterruptedException {
    try (Pair pair = new Pair(swarm(folder, Build.current()), SLOW_LINK_BYTES_PER_SECOND)) {
      double[] idle = pair.taskSeconds(0);
      String unused = pair.put(file);
      TimeUnit.SECONDS.sleep(3);
      long before = pair.proxy.bytesFromTarget();
      long start = System.nanoTime();
      double[] full = pair.taskSeconds(1_000);
      double seconds = (System.nanoTime() - start) / 1e9;
      return List.of(
          new Measurement(IDLE, idle[TASKS / 2]),
          new Measurement(DELAY, full[TASKS / 2]),
          new Measurement(WORST_DELAY, full[TASKS - 1]),
          new Measurement(SPEED, (pair.proxy.bytesFromTarget() - before) / 1e6 / seconds));
    }
  }

  /**
   * Measures a transfer of many files. They are queued while the receiver is stopped, so the
   * connection also carries their tasks.
   */
  private static List<Measurement> measureManyFiles(Path folder, List<Path> files)
      throws IOException, InterruptedException {
    try (Pair pair = new Pair(swarm(folder, Build.current()), MANY_FILES_BYTES_PER_SECOND)) {
      int idle = pair.van.descriptors();
      pair.van.close();
      List<String> tasks = new ArrayList<>();
      for (Path file : files) {
        tasks.add(pair.put(file));
      }
      pair.van = pair.swarm.startVan(VAN, pair.proxy.port());
      long start = System.nanoTime();
      int descriptorsMax = idle;
      List<Double> delays = new ArrayList<>();
      while (!tasks.isEmpty()) {
        descriptorsMax = Math.max(descriptorsMax, pair.van.descriptors());
        if (System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS_MAX)) {
          throw new IOException("timed out waiting for the files");
        } else if (pair.isDone(tasks.get(0))) {
          tasks.remove(0);
        } else if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(5L * (delays.size() + 1))) {
          delays.add(pair.taskSeconds());
        } else {
          TimeUnit.MILLISECONDS.sleep(100);
        }
      }
      List<Measurement> all = new ArrayList<>(speed(files, pair.targetFolder, start, pair.proxy));
      Collections.sort(delays);
      all.add(new Measurement(DELAY, delays.get(delays.size() / 2)));
      all.add(new Measurement(WORST_DELAY, delays.get(delays.size() - 1)));
      all.add(new Measurement(DESCRIPTORS, descriptorsMax - idle));
      return all;
    }
  }

  /** The base with its broker, and a second node that connects through a rate-limited proxy. */
  private static final class Pair implements AutoCloseable {
    private final TutorialSwarm swarm;
    private final Path targetFolder;
    private final TcpProxy proxy;
    private FieldNode base;
    private FieldNode van;

    Pair(TutorialSwarm swarm, long bytesPerSecond) throws IOException, InterruptedException {
      this.swarm = swarm;
      targetFolder = swarm.filesFolder(VAN);
      proxy = TcpProxy.to(swarm.port());
      proxy.limitRate(bytesPerSecond);
      boolean ready = false;
      try {
        base = swarm.startBase();
        Wait.until("the broker listens", WAIT_MILLIS_MAX, base::linksUp);
        van = swarm.startVan(VAN, proxy.port());
        TutorialSwarm.awaitContact(base, van);
        ready = true;
      } finally {
        if (!ready) {
          close();
        }
      }
    }

    /**
     * Makes calls like those of {@code file put}, without a process for each file; returns the
     * task's ID.
     */
    String put(Path file) throws IOException {
      long size = Files.size(file);
      String upload = UUID.randomUUID().toString();
      String id = "";
      try (InputStream in = Files.newInputStream(file)) {
        for (long offset = 0; offset < size; offset += CALL_BYTES) {
          String bytes = Base64.getEncoder().encodeToString(in.readNBytes(CALL_BYTES));
          id =
              base.call(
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
              targetFolder + "/" + file.getFileName());
      return base.call(
              "task.add",
              Map.of(
                  "action",
                  TransferKind.PUT.action().text(),
                  "on",
                  VAN,
                  "params",
                  parameters,
                  "unchecked",
                  true))
          .text("id");
    }

    /**
     * Waits for the newest transfer to finish. Polls the base rarely, because each answer adds to
     * its CPU time.
     */
    void awaitPut(Path file) throws IOException, InterruptedException {
      String task = base.call("file.list", Map.of()).docs("transfers").get(0).text("id");
      Path copy = targetFolder.resolve(file.getFileName());
      AtomicInteger polls = new AtomicInteger();
      Wait.until(
          "the file has arrived",
          WAIT_MILLIS_MAX,
          () ->
              (Files.exists(copy) || polls.incrementAndGet() % POLLS_PER_CALL == 0)
                  && isDone(task));
    }

    Map<Metric, Long> cpuNanos() throws IOException {
      return Map.of(
          SENDER_CPU,
          base.cpuNanos(),
          RECEIVER_CPU,
          van.cpuNanos(),
          BROKER_CPU,
          base.brokerCpuNanos());
    }

    boolean isDone(String id) throws IOException {
      TaskRow task = base.call("task.show", Map.of("id", id)).as(TaskShow.class).row();
      if (task.status() == ReportedStatus.FAILED) {
        throw new IOException(task.why());
      }
      return task.status() == ReportedStatus.DONE;
    }

    void kill(boolean receiver) throws IOException, InterruptedException {
      if (receiver) {
        van.kill();
        van = swarm.startVan(VAN, proxy.port());
      } else {
        base.kill();
        base = swarm.startBase();
      }
    }

    /**
     * Returns the sorted task latencies, from adding a task for the remote node until the base
     * shows it as done.
     */
    double[] taskSeconds(long pauseMillis) throws IOException, InterruptedException {
      double[] seconds = new double[TASKS];
      for (int i = 0; i < TASKS; i++) {
        TimeUnit.MILLISECONDS.sleep(pauseMillis);
        seconds[i] = taskSeconds();
      }
      Arrays.sort(seconds);
      return seconds;
    }

    double taskSeconds() throws IOException, InterruptedException {
      String id = base.addNotifyTasks(VAN, List.of("check the pump")).get(0);
      return Wait.until("the task is done", WAIT_MILLIS_MAX, () -> isDone(id));
    }

    @Override
    public void close() {
      Stream.of(van, base).filter(Objects::nonNull).forEach(FieldNode::close);
      proxy.close();
    }
  }
}
