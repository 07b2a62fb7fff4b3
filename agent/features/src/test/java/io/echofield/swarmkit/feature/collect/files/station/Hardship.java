package io.echofield.swarmkit.feature.collect.files.station;

import java.util.List;

/** How much goes wrong in one seed of a crash test. */
enum Hardship {
  /** Machines and links fail, but nobody destroys a file. No loss may be reported. */
  ORDINARY,

  /**
   * A cleaner takes files that have settled, and the base is lost. An outsider knows the losses.
   */
  PLAIN_LOSSES,

  /** Anything happens at any moment. */
  ANYTHING;

  /** Returns {@link #ANYTHING} for half of all seeds. */
  static Hardship of(long seed) {
    return List.of(ORDINARY, PLAIN_LOSSES, ANYTHING, ANYTHING).get(Math.floorMod(seed, 4));
  }
}
