package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.store.mapdb.disk.Disk;
import java.util.function.UnaryOperator;

/**
 * Simulates power losses before disk writes, including during recovery and merges. Opens several
 * possible resulting disk states, and continues with one of them until the next loss.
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
