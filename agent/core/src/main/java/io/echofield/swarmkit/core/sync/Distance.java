package io.echofield.swarmkit.core.sync;

/**
 * The route type and expected delay between this node and a peer (C-16).
 *
 * @param delayMillis longest time that an entry is expected to need, in one direction
 */
public record Distance(Reach reach, long delayMillis) implements Comparable<Distance> {
  /** The distance of a node whose relayed report names none. */
  public static final Distance UNKNOWN = new Distance(Reach.REMOTE, 0);

  /** Upper limit for delays, so that a wrong report cannot block a task for ever. */
  public static final long DELAY_MILLIS_MAX = 3_600_000;

  /** Lower bound for the delay of any radio link. */
  private static final long RADIO_DELAY_MILLIS_MIN = 60_000;

  /** The kind of route, nearest first. Radio and metered links are slow, all others fast. */
  public enum Reach {
    /** The route uses only fast links. */
    LOCAL,
    /** The route includes a slow link, but the peer also has a fast one. */
    OTHER_SITE,
    /** The peer has only slow links. */
    REMOTE
  }

  public Distance {
    delayMillis = Math.min(delayMillis, DELAY_MILLIS_MAX);
  }

  /** Returns the total distance to a node that lies {@code further} beyond this peer. */
  public Distance plus(Distance further) {
    Reach combined =
        further.reach == Reach.LOCAL && reach != Reach.LOCAL ? Reach.OTHER_SITE : further.reach;
    return new Distance(combined, delayMillis + further.delayMillis);
  }

  /**
   * Whether the route is slow enough to include a radio link. Reports do not list the links of a
   * route.
   */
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
