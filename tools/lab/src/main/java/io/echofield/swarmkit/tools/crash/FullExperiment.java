package io.echofield.swarmkit.tools.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Subjects a running store to a full disk, a read-only disk, a lack of file descriptors, and thread
 * interrupts. The count is the number of rounds of all four.
 */
final class FullExperiment implements Experiment {
  @Override
  public String name() {
    return "full";
  }

  @Override
  public int defaultCount() {
    return 1;
  }

  @Override
  public Optional<String> skipReason() {
    return System.getProperty("user.name").equals("root")
        ? Optional.empty()
        : Optional.of("it needs root to mount small disks");
  }

  @Override
  public void run(Trials trials) throws InterruptedException {
    trials.runAll(
        1,
        (seed, count, folder) -> {
          TrialResults findings = trials.findings();
          Path space = Files.createDirectory(folder.resolve("space"));
          try (SmallDisk disk = SmallDisk.inMemory(space, SpaceTrial.DISK_BYTES)) {
            new SpaceTrial(seed, disk.folder(), findings).run();
          }
          readOnly(seed, Files.createDirectory(folder.resolve("read-only")), findings);
          new DescriptorTrial(seed, folder.resolve("descriptors"), findings).run();
          new InterruptTrial(seed, folder.resolve("interrupts"), findings).run();
          trials.tick();
        });
  }

  private static void readOnly(long seed, Path folder, TrialResults findings)
      throws InvariantViolation, IOException, InterruptedException {
    SmallDisk disk;
    try {
      disk = SmallDisk.onBlockDevice(folder, ReadOnlyTrial.DISK_BYTES);
    } catch (IOException e) {
      findings.count("read-only not run, no block device: " + e.getMessage());
      return;
    }
    try (disk) {
      new ReadOnlyTrial(seed, disk, findings).run();
    }
  }
}
