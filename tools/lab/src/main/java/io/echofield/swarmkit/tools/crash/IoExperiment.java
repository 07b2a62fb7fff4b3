package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.FolderRemoval;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Makes each I/O operation of a workload fail in turn, in every way a disk can fail. Then does what
 * the driver does: close, and open again when the disk works. The count is the number of workloads.
 */
final class IoExperiment implements Experiment {
  @Override
  public String name() {
    return "io";
  }

  @Override
  public int defaultCount() {
    return 1;
  }

  @Override
  public void run(Trials trials) throws InterruptedException {
    trials.runAll(
        1,
        (seed, count, folder) -> {
          failEachOperation(seed, folder, trials.findings());
          trials.tick();
        });
  }

  private static void failEachOperation(long seed, Path folder, TrialResults findings)
      throws InvariantViolation, IOException {
    SeededBatches load = new SeededBatches(seed);
    FaultyDisk good = new FaultyDisk(FaultyDisk.Fault.EIO_ONCE, 0);
    new IoTrial(good, load, folder.resolve("good"), findings).run();
    findings.count("operations", good.operations());
    for (FaultyDisk.Fault fault : FaultyDisk.Fault.values()) {
      for (long n = 1; n <= good.operations(); n++) {
        if (!good.canFail(fault, n)) {
          continue;
        }
        FaultyDisk disk = new FaultyDisk(fault, n);
        Path node = folder.resolve("node");
        try {
          new IoTrial(disk, load, node, findings).run();
        } catch (InvariantViolation e) {
          throw new InvariantViolation(
              "%s at %s: %s".formatted(fault.label(), disk.firstFailure(), e.getMessage()), node);
        }
        if (disk.firstFailure().isEmpty()) {
          throw new InvariantViolation(
              Texts.format("operation %d did not recur when the workload was repeated", n), node);
        }
        findings.count(fault.label());
        FolderRemoval.remove(node);
      }
    }
  }
}
