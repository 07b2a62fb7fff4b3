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
  static final long MILLIS_PER_MEMBER = 3_600;

  /** Multiplier for the beacon interval while nothing changes. */
  private static final int IDLE_FACTOR = 5;

  /** Maximum idle interval, as a multiple of the configured interval. */
  private static final int IDLE_INTERVALS_MAX = 17;

  /**
   * Maximum idle interval as a fraction of the maximum report age, chosen so that every second
   * beacon is a full one.
   */
  private static final double IDLE_AGE_FRACTION_MAX = 17 / 90.0;

  /** Minimum number of beacons within the time after which a member is considered silent. */
  private static final int BEACONS_PER_MAX_AGE = 3;

  private BeaconPace() {}

  /**
   * Returns the beacon interval in milliseconds.
   *
   * @param configuredMillis the configured interval, which is the shortest pause
   * @param maxAgeMillis age at which a member counts as silent
   * @param members number of nodes on the link, with this one
   * @param idle whether the node's recent beacons contained no changes
   */
  public static long millis(long configuredMillis, long maxAgeMillis, int members, boolean idle) {
    long shared = members * MILLIS_PER_MEMBER;
    long idleMax =
        Math.min(
            IDLE_INTERVALS_MAX * configuredMillis,
            Math.round(IDLE_AGE_FRACTION_MAX * maxAgeMillis));
    long longer = idle && members > 1 ? Math.min(IDLE_FACTOR * shared, idleMax) : 0;
    long pause = Math.min(Math.max(shared, longer), maxAgeMillis / BEACONS_PER_MAX_AGE);
    return Math.max(configuredMillis, pause);
  }
}
