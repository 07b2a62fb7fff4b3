package io.echofield.swarmkit.core.sync.pace;

/**
 * Computes the interval between periodic beacons on a link with ample bandwidth. Has no side
 * effects.
 *
 * <p>The interval grows with the number of members, so that all together send about as many beacons
 * a minute in a large swarm as in a small one.
 */
public final class BeaconPace {
  /** Beacon interval per member, which gives 17 beacons a minute in total. */
  static final long MEMBER_MILLIS = 3_600;

  /**
   * Maximum interval, in configured intervals, if an earlier release is present. Those do not read
   * the announced interval, and may consider a member unreachable after four.
   */
  private static final double EARLIER_PAUSES = 3.6;

  /** Multiplier for the beacon interval while nothing changes. */
  private static final int CALM_TIMES = 5;

  /** Maximum idle interval, as a multiple of the configured interval. */
  private static final int CALM_INTERVALS_MAX = 17;

  /**
   * Maximum idle interval as a fraction of the maximum report age, chosen so that every second
   * beacon is a full one.
   */
  private static final double CALM_AGES_MAX = 17 / 90.0;

  /** Minimum number of beacons within the time after which a member is considered silent. */
  private static final int SIGNS_A_MAX_AGE = 3;

  private BeaconPace() {}

  /**
   * Returns the beacon interval in milliseconds.
   *
   * @param usualMillis the configured interval, which is the shortest pause
   * @param maxAgeMillis age at which a member counts as silent
   * @param members number of nodes on the link, with this one
   * @param earlier whether any of the nodes runs an earlier release
   * @param calm whether the node's recent beacons contained no changes
   */
  public static long millis(
      long usualMillis, long maxAgeMillis, int members, boolean earlier, boolean calm) {
    long shared = members * MEMBER_MILLIS;
    long calmMax =
        Math.min(CALM_INTERVALS_MAX * usualMillis, Math.round(CALM_AGES_MAX * maxAgeMillis));
    long longer = calm && members > 1 ? Math.min(CALM_TIMES * shared, calmMax) : 0;
    long pause = Math.min(Math.max(shared, longer), maxAgeMillis / SIGNS_A_MAX_AGE);
    long longest = earlier ? (long) (EARLIER_PAUSES * usualMillis) : Long.MAX_VALUE;
    return Math.max(usualMillis, Math.min(pause, longest));
  }
}
