package io.echofield.swarmkit.tools.crash;

import java.util.List;

/** Damages files at rest: the store must repair the damage, report it, or not be affected. */
final class RotExperiment implements Experiment {
  /** Number of damaged copies per folder. */
  private static final int DAMAGES_PER_TRIAL = 25;

  private final String name;
  private final int defaultCount;
  private final List<Damage> damages;

  private RotExperiment(String name, int defaultCount, List<Damage> damages) {
    this.name = name;
    this.defaultCount = defaultCount;
    this.damages = damages;
  }

  /** Flips a single bit, which a store can correct. */
  static RotExperiment bitFlips() {
    return new RotExperiment("flip", 100, List.of(Damage.FLIPPED_BIT));
  }

  /** Does damage beyond repair: the store must lose as little as possible and report the loss. */
  static RotExperiment severeDamage() {
    return new RotExperiment(
        "rot",
        50,
        List.of(Damage.TWO_FLIPPED_BITS, Damage.ZERO_SECTOR, Damage.CUT, Damage.MISSING));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public int defaultCount() {
    return defaultCount;
  }

  @Override
  public void run(Trials trials) throws InterruptedException {
    trials.runAll(
        DAMAGES_PER_TRIAL,
        (seed, count, folder) -> new RotTrial(seed, folder, damages, trials).run(count));
  }
}
