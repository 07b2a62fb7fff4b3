package io.echofield.swarmkit.core.sync.pace;

/**
 * Decides how long a node pauses between its periodic beacons where there is enough time. Pure.
 *
 * <p>The pause grows with the number of members, so that all together send about as many beacons a
 * minute in a large swarm as in a small one.
 */
public final class BeaconPace {
  /** Part of the pause for each member: 17 beacons a minute in all. */
  static final long MEMBER_MILLIS = 3_600;

  /**
   * Nodes of earlier releases do not know the pause. Some of their decisions count a member as
   * unreachable after four usual pauses.
   */
  private static final double EARLIER_PAUSES = 3.6;

  /** The pause is this many times as long while nothing changes. */
  private static final int CALM_TIMES = 5;

  /** But at most this many intervals. */
  private static final int CALM_INTERVALS_MAX = 17;

  /** And this share of the maximum age, so that every second beacon is a complete one. */
  private static final double CALM_AGES_MAX = 17 / 90.0;

  /** Beacons within the age at which a member counts as silent. */
  private static final int SIGNS_A_MAX_AGE = 3;

  private BeaconPace() {}

  /**
   * Returns the pause in milliseconds.
   *
   * @param usualMillis the configured interval, which is the shortest pause
   * @param maxAgeMillis age at which a member counts as silent
   * @param members number of nodes on the link, with this one
   * @param earlier whether a node of an earlier release is among them
   * @param calm whether the node's last beacons had no news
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
