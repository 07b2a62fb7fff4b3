package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.machine.FileStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** A process that can crash in the middle of its work, and the disks of its machine. */
public class SimulatedProcess {
  public boolean running;

  /** Changes whenever the process stops. */
  public long session;

  private final List<SimulatedTree> disks = new ArrayList<>();
  private int changesUntilCrash = -1;
  private boolean losesPower;

  private static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  public final SimulatedTree addDisk(RandomGenerator random) {
    SimulatedTree disk = new SimulatedTree(random);
    disk.beforeChange =
        () -> {
          if (changesUntilCrash-- == 0) {
            throw new Crash();
          }
        };
    disks.add(disk);
    return disk;
  }

  /** Lets the process crash before one of its next changes to a disk; never if that is negative. */
  public final void crashAfter(int changes, boolean powerCut) {
    changesUntilCrash = changes;
    losesPower = powerCut;
  }

  public void stop(boolean powerCut) {
    running = false;
    session++;
    if (powerCut) {
      disks.forEach(SimulatedTree::losePower);
    }
  }

  /** Runs work in the process, unless that has stopped. */
  public final void run(FileStep work) {
    try {
      if (running) {
        work.run();
      }
    } catch (Crash e) {
      stop(losesPower);
    } catch (IOException | UncheckedIOException e) {
      if (disks.stream().noneMatch(disk -> disk.full)) {
        throw new AssertionError("a full disk must explain " + e, e);
      }
      onFullDisk();
    }
  }

  /** Called when work has failed on a full disk. */
  protected void onFullDisk() {
    stop(false);
  }
}
