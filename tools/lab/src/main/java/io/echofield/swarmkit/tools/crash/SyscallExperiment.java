package io.echofield.swarmkit.tools.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Kills a process with SIGKILL when it enters its n-th system call of one kind. The content of runs
 * is written through a mapping, without system calls.
 */
final class SyscallExperiment implements Experiment {
  /** A process that does not reach its call within this many batches is killed anyway. */
  private static final long BATCHES_MAX = 500;

  /**
   * A system call.
   *
   * @param callsMax upper bound on the index of the call that triggers the kill. Calls are counted
   *     per thread; each sorted run is written by its own thread, which renames twice.
   */
  private record Call(String name, int callsMax) {}

  private static final List<Call> CALLS =
      List.of(
          new Call("fdatasync", 40),
          new Call("fsync", 30),
          new Call("rename", 2),
          new Call("unlink", 8),
          new Call("write", 90),
          new Call("ftruncate", 24),
          new Call("openat", 150));

  @Override
  public String name() {
    return "syscall";
  }

  @Override
  public int defaultCount() {
    return 14;
  }

  @Override
  public Optional<String> skipReason() {
    boolean installed =
        Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":", -1))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "strace")));
    return installed ? Optional.empty() : Optional.of("it needs strace; apt-get install strace");
  }

  @Override
  public void run(Trials trials) throws InterruptedException {
    QuickJvm jvm = QuickJvm.withClassArchive(trials.scratch());
    trials.runAll(CALLS.size(), (seed, kills, folder) -> run(seed, kills, folder, jvm, trials));
  }

  private static void run(long seed, int kills, Path folder, QuickJvm jvm, Trials trials)
      throws InvariantViolation, IOException, InterruptedException {
    Path node = folder.resolve("node");
    SeededBatches load = new SeededBatches(seed);
    SplittableRandom random = new SplittableRandom(seed);
    long acknowledged = 0;
    for (int i = 0; i < kills; i++) {
      Call call = CALLS.get(i % CALLS.size());
      int number = 1 + random.nextInt(call.callsMax());
      long last;
      try (Child child =
          Child.start(strace(call.name(), number), jvm, CrashWriter.class, node, seed)) {
        var _ = child.awaitOpen();
        last = child.awaitEndWithin(BATCHES_MAX);
        trials
            .findings()
            .count(
                child.wasKilledAtLimit() ? "killed without its call" : "killed in " + call.name());
      }
      acknowledged = Math.max(acknowledged, last);
      Inspection inspection =
          Inspection.of(TestStore.create(node), node, load, acknowledged, acknowledged + 1);
      trials.findings().recordOpen(inspection.requireNoLoss(node));
      acknowledged = inspection.batches();
      trials.tick();
    }
    trials.findings().count("batches acknowledged", acknowledged);
  }

  private static List<String> strace(String call, int number) {
    return List.of(
        "strace",
        "-f",
        "-qqq",
        "-o",
        "/dev/null",
        "-e",
        "trace=" + call,
        "-e",
        "inject=" + call + ":signal=SIGKILL:when=" + number);
  }
}
