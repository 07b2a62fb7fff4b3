package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Repeatedly starts a process that writes to one store, and kills it. The seed determines the
 * batches and delays; what a kill interrupts depends on the machine. Not thread-safe.
 */
final class KillTrial {
  /** The phase at whose start the random delay before a kill begins, with the maximum delay. */
  private enum KillPhase {
    OPENING(30_000),
    FIRST_BATCH(30_000),
    WRITING(80_000);

    private final int waitMicrosMax;

    KillPhase(int waitMicrosMax) {
      this.waitMicrosMax = waitMicrosMax;
    }

    String label() {
      return "killed after " + name().toLowerCase(Locale.ROOT).replace('_', ' ') + " began";
    }
  }

  private static final List<KillPhase> KILL_PHASES =
      List.of(KillPhase.OPENING, KillPhase.FIRST_BATCH, KillPhase.WRITING, KillPhase.WRITING);

  private final long seed;
  private final QuickJvm jvm;
  private final Path storeFolder;
  private final Trials trials;
  private final SeededBatches load;
  private final SplittableRandom random;
  private long acknowledgedBatches;
  private long startedBatches;

  KillTrial(long seed, QuickJvm jvm, Path folder, Trials trials) {
    this.jvm = jvm;
    this.seed = seed;
    this.storeFolder = folder.resolve("node");
    this.trials = trials;
    this.load = new SeededBatches(seed);
    this.random = new SplittableRandom(seed);
  }

  void run(int kills) throws InvariantViolation, IOException, InterruptedException {
    for (int left = kills; left > 0; left--) {
      KillPhase phase = KILL_PHASES.get(random.nextInt(KILL_PHASES.size()));
      int micros = random.nextInt(phase.waitMicrosMax);
      try (Child child = Child.start(List.of(), jvm, CrashWriter.class, storeFolder, seed)) {
        write(child, phase, micros);
      }
      trials.tick();
      // Sometimes the next process recovers the folder instead, and may be killed meanwhile.
      if (left == 1 || random.nextInt(3) > 0) {
        inspect();
      }
    }
    trials.findings().count("batches acknowledged", acknowledgedBatches);
  }

  private void write(Child child, KillPhase phase, int micros)
      throws InvariantViolation, IOException, InterruptedException {
    boolean alive = child.awaitOpen();
    if (alive && phase != KillPhase.OPENING) {
      alive = awaitBegin(child);
    }
    if (alive && phase == KillPhase.WRITING) {
      alive = child.awaitAcknowledgement();
    }
    if (!alive) {
      throw new InvariantViolation(
          "the process exited unexpectedly: " + child.errorOutput(), storeFolder);
    }
    TimeUnit.MICROSECONDS.sleep(micros);
    child.kill();
    long last = child.awaitEnd();
    if (!child.errorOutput().isEmpty()) {
      throw new InvariantViolation("the process failed: " + child.errorOutput(), storeFolder);
    }
    trials.findings().count(phase.label());
    acknowledgedBatches = Math.max(acknowledgedBatches, last);
    startedBatches = Math.max(startedBatches, acknowledgedBatches + 1);
    recordInterruptedWork();
  }

  private boolean awaitBegin(Child child) throws InvariantViolation, IOException {
    Optional<Long> found = child.awaitBegin();
    if (found.isPresent() && (found.get() < acknowledgedBatches || found.get() > startedBatches)) {
      throw new InvariantViolation(
          Texts.format(
              "%d to %d batches were written but the next process found %d",
              acknowledgedBatches, startedBatches, found.get()),
          storeFolder);
    }
    return found.isPresent();
  }

  /** Records what the kill interrupted, as far as the folder shows it. */
  private void recordInterruptedWork() throws IOException {
    if (!Files.isDirectory(storeFolder.resolve("runs"))) {
      return;
    }
    try (Stream<Path> files = Files.list(storeFolder.resolve("runs"))) {
      List<String> names = files.map(file -> file.getFileName().toString()).toList();
      if (names.stream().anyMatch(name -> name.endsWith(".tmp"))) {
        trials.findings().count("a run was unfinished");
      }
      long first = names.stream().filter(name -> name.endsWith(".seal")).count();
      long starts =
          names.stream()
              .filter(name -> name.endsWith(".seal"))
              .map(name -> name.substring(0, name.indexOf('-')))
              .distinct()
              .count();
      if (starts < first) {
        trials.findings().count("a merged run was beside its parts");
      }
    }
  }

  private void inspect() throws InvariantViolation {
    Inspection inspection =
        Inspection.of(
            TestStore.create(storeFolder), storeFolder, load, acknowledgedBatches, startedBatches);
    trials.findings().recordOpen(inspection.requireNoLoss(storeFolder));
    acknowledgedBatches = inspection.batches();
    startedBatches = acknowledgedBatches;
  }
}
