package io.echofield.swarmkit.tools.crash;

import java.util.SplittableRandom;

/**
 * Decides how much unforced data survives a power loss: nothing, everything, or a part. The same
 * seed makes the same decisions.
 */
final class UnsyncedDataLoss {
  private static final double[] SURVIVAL_PROBABILITIES = {0, 0.05, 0.5, 0.5, 0.95, 1};

  /** Inverse probability that unwritten sectors contain random bytes after a power loss. */
  private static final int NOISE_ONE_IN = 8;

  private final SplittableRandom random;
  private final double survivalProbability;
  private final boolean noisy;

  UnsyncedDataLoss(long seed) {
    random = new SplittableRandom(seed);
    survivalProbability = SURVIVAL_PROBABILITIES[random.nextInt(SURVIVAL_PROBABILITIES.length)];
    noisy = random.nextInt(NOISE_ONE_IN) == 0;
  }

  /** Whether one change survives. */
  boolean survives() {
    return random.nextDouble() < survivalProbability;
  }

  /** Returns the length of the surviving prefix of a sequence of changes. */
  int survivingPrefix(int changes) {
    if (survives()) {
      return changes;
    }
    return survivalProbability == 0 || changes == 0 ? 0 : random.nextInt(changes + 1);
  }

  /**
   * Returns the source of random content for sectors that were never written, or null if they read
   * as zeros.
   */
  SplittableRandom noise() {
    return noisy ? random.split() : null;
  }
}
