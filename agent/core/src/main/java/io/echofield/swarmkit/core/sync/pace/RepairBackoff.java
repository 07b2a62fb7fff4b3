package io.echofield.swarmkit.core.sync.pace;

import io.echofield.swarmkit.core.sync.LinkLimits;
import java.util.random.RandomGenerator;

/**
 * Computes a random backoff before answering a request that several members could answer, so that
 * the first answer usually suppresses the rest.
 *
 * <p>Truncated exponential random times: few members draw an early one, most a late one. Source:
 * RFC 5401 section 5.2. Has no side effects.
 */
public final class RepairBackoff {
  /** Maximum group size used in the backoff calculation; a power of ten. */
  static final int GROUP_MAX = 1_000_000;

  private static final long MILLIS_PER_PEER = 50;
  private static final long LONGEST_MILLIS = 15_000;

  private RepairBackoff() {}

  /**
   * Returns a random time of 0 to {@code maxMillis}.
   *
   * @param maxMillis the maximum backoff, 0 or more. At 20 times a frame's delivery time, an
   *     average of 1.6 out of 1,000 members answer (RepairBackoffTest).
   * @param groupSize members that could answer, 1 to {@link #GROUP_MAX}; overestimate if in doubt
   * @throws IllegalArgumentException if outside these ranges
   */
  public static long millis(RandomGenerator random, long maxMillis, int groupSize) {
    if (maxMillis < 0 || groupSize < 1 || groupSize > GROUP_MAX) {
      throw new IllegalArgumentException(
          "backoff must be at least 0 ms among 1 to "
              + GROUP_MAX
              + " members but was "
              + maxMillis
              + " ms among "
              + groupSize);
    }
    double lambda = StrictMath.log(groupSize) + 1;
    // The RFC's x (e^lambda - 1) T / lambda, which is uniform between 1 and e^lambda.
    double grown = 1 + random.nextDouble() * (StrictMath.exp(lambda) - 1);
    return Math.min(maxMillis, (long) (maxMillis / lambda * StrictMath.log(grown)));
  }

  /**
   * Returns the number of reachable members rounded up to a power of ten, 1 to {@link #GROUP_MAX}.
   * The size of a group is known only roughly, and the time depends little on it.
   */
  public static int roundGroupSize(int members) {
    int group = 1;
    while (group < members && group < GROUP_MAX) {
      group *= 10;
    }
    return group;
  }

  /**
   * Returns the maximum backoff in a large group on a LAN. It grows with the group, because it must
   * exceed the time needed to read a burst from all members. Otherwise every member would answer
   * before seeing the first answer, prolonging the burst.
   */
  public static long longestMillis(int peers) {
    return Math.clamp(peers * MILLIS_PER_PEER, LinkLimits.LAN_BACKOFF_MILLIS, LONGEST_MILLIS);
  }
}
