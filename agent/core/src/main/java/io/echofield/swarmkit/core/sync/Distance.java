package io.echofield.swarmkit.core.sync;

/**
 * How entries travel between this node and a peer (C-16).
 *
 * @param delayMillis longest time that an entry is expected to need, in one direction
 */
public record Distance(Reach reach, long delayMillis) implements Comparable<Distance> {
  /** Of a node about which an earlier release reports. */
  public static final Distance UNKNOWN = new Distance(Reach.REMOTE, 0);

  /** Longer delays count as this one, so that a wrong report cannot hold a task for ever. */
  public static final long DELAY_MILLIS_MAX = 3_600_000;

  /** Every radio has a longer delay. */
  private static final long RADIO_DELAY_MILLIS_MIN = 60_000;

  /** The kind of way, nearest first. Radio and metered links are slow, all others fast. */
  public enum Reach {
    /** Fast links alone lead to the peer. */
    LOCAL,
    /** A slow link lies between, but the peer has a fast link too. */
    OTHER_SITE,
    /** The peer has only slow links. */
    REMOTE
  }

  public Distance {
    delayMillis = Math.min(delayMillis, DELAY_MILLIS_MAX);
  }

  /** Returns the distance of a node that the peer at this distance reports. */
  public Distance then(Distance further) {
    Reach whole =
        further.reach == Reach.LOCAL && reach != Reach.LOCAL ? Reach.OTHER_SITE : further.reach;
    return new Distance(whole, delayMillis + further.delayMillis);
  }

  /** Whether the way is as slow as one with a radio; reports do not name its links. */
  public boolean crossesRadio() {
    return reach != Reach.LOCAL && delayMillis > RADIO_DELAY_MILLIS_MIN;
  }

  public long roundTripMillis() {
    return 2 * delayMillis;
  }

  @Override
  public int compareTo(Distance other) {
    int byReach = reach.compareTo(other.reach);
    return byReach != 0 ? byReach : Long.compare(delayMillis, other.delayMillis);
  }
}
