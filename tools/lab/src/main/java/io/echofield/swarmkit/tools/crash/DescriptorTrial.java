package io.echofield.swarmkit.tools.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** Takes file descriptors from a process: it may fail or continue, but must not lose data. */
final class DescriptorTrial {
  private static final int DESCRIPTORS_MAX = 256;

  /** Upper bound on the number of descriptors that are left free for the store. */
  private static final int FREE_DESCRIPTORS_MAX = 8;

  /**
   * Free descriptors for the first child. One is enough to start writing a sorted run, but not to
   * finish it.
   */
  private static final int FIRST_CHILD_FREE_DESCRIPTORS = 1;

  private static final int CHILDREN = 2;

  private final long seed;
  private final Path folder;
  private final TrialResults findings;

  DescriptorTrial(long seed, Path folder, TrialResults findings) {
    this.seed = seed;
    this.folder = folder;
    this.findings = findings;
  }

  void run() throws InvariantViolation, IOException, InterruptedException {
    Files.createDirectories(folder);
    SeededBatches load = new SeededBatches(seed);
    SplittableRandom random = new SplittableRandom(seed);
    Path node = folder.resolve("node");
    for (int i = 0; i < CHILDREN; i++) {
      List<String> limited =
          List.of("bash", "-c", "ulimit -n " + DESCRIPTORS_MAX + "; exec \"$@\"", "bash");
      String left =
          Integer.toString(
              i == 0 ? FIRST_CHILD_FREE_DESCRIPTORS : random.nextInt(FREE_DESCRIPTORS_MAX));
      try (Child child =
          Child.start(limited, QuickJvm.plain(), StarvedWriter.class, node, seed, left)) {
        long acknowledged = child.awaitEndWithin(Long.MAX_VALUE);
        if (child.wasKilledAtLimit() || child.exitCode() != 0) {
          throw new InvariantViolation(
              "the writer failed with %s free descriptors: %s".formatted(left, child.errorOutput()),
              node);
        }
        Inspection inspection =
            Inspection.of(TestStore.create(node), node, load, acknowledged, acknowledged);
        findings.recordOpen(inspection.requireNoLoss(node));
        findings.count("refused for want of descriptors", child.refusals());
        findings.count("out of descriptors, then not");
      }
    }
  }
}
