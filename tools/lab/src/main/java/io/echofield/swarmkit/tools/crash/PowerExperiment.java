package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.store.mapdb.disk.Disk;
import java.util.function.UnaryOperator;

/**
 * Cuts the power before any operation that changes the disk, also during recovery and merges, and
 * opens several folders that this may leave. Continues with one of them until the next power loss.
 */
final class PowerExperiment implements Experiment {
  /** Power losses per folder. */
  private static final int LOSSES_PER_TRIAL = 10;

  private final UnaryOperator<Disk> diskDecorator;

  PowerExperiment() {
    this(UnaryOperator.identity());
  }

  /** Uses a store that handles its disk wrongly, to test that this is detected. */
  PowerExperiment(UnaryOperator<Disk> diskDecorator) {
    this.diskDecorator = diskDecorator;
  }

  @Override
  public String name() {
    return "power";
  }

  @Override
  public int defaultCount() {
    return 60;
  }

  @Override
  public void run(Trials trials) throws InterruptedException {
    trials.runAll(
        LOSSES_PER_TRIAL,
        (seed, losses, folder) ->
            new PowerTrial(seed, losses, folder, diskDecorator, trials).run());
  }
}
