package io.echofield.swarmkit.store.mapdb.run;

import java.util.List;

/**
 * Selects runs to merge: {@value #WIDTH} runs of similar size become one run of the next tier. Each
 * entry is therefore rewritten once per tier, and the number of runs stays small. Has no side
 * effects.
 *
 * <p>Source: size-tiered compaction as in the LSM-tree family (O'Neil et al. 1996; Bigtable 2006).
 */
final class Tiers {
  /**
   * Number of runs in one tier that triggers a merge, which includes any smaller runs after them.
   */
  static final int WIDTH = 4;

  private Tiers() {}

  /**
   * Returns the index of the first run to merge; the list's length if no merge is due.
   *
   * @param bytes sizes of the runs, oldest first
   * @param unitBytes the size of the smallest tier
   */
  static int firstToMerge(List<Long> bytes, long unitBytes) {
    int highest = 0;
    for (long size : bytes) {
      highest = Math.max(highest, tier(size, unitBytes));
    }
    for (int tier = 0; tier <= highest; tier++) {
      int first = bytes.size();
      int ofTier = 0;
      while (first > 0 && tier(bytes.get(first - 1), unitBytes) <= tier) {
        first--;
        ofTier += tier(bytes.get(first), unitBytes) == tier ? 1 : 0;
      }
      if (ofTier >= WIDTH) {
        return first;
      }
    }
    return bytes.size();
  }

  /**
   * Returns a run's size tier: 0 below {@code WIDTH - 1} units, plus one for each further factor of
   * {@value #WIDTH}.
   */
  private static int tier(long bytes, long unitBytes) {
    int tier = 0;
    for (long limit = unitBytes * (WIDTH - 1); bytes >= limit; limit *= WIDTH) {
      tier++;
    }
    return tier;
  }
}
