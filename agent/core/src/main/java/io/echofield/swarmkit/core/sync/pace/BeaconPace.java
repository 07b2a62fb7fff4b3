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
   */
  public static long millis(long usualMillis, long maxAgeMillis, int members, boolean earlier) {
    long pause = Math.min(members * MEMBER_MILLIS, maxAgeMillis / SIGNS_A_MAX_AGE);
    long longest = earlier ? (long) (EARLIER_PAUSES * usualMillis) : Long.MAX_VALUE;
    return Math.max(usualMillis, Math.min(pause, longest));
  }
}
