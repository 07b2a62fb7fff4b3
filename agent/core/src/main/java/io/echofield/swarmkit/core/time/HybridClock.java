package io.echofield.swarmkit.core.time;

/**
 * A hybrid logical clock that timestamps entries.
 *
 * <p>Not thread-safe. Each stamp is greater than the last, even if the wall clock stands still or
 * steps back. A received time moves this clock forward only up to {@value #AHEAD_MAX_MILLIS} ms
 * ahead of the wall clock, so that a node with its clock in 2099 cannot move the whole swarm there.
 */
public final class HybridClock {
  /**
   * How far ahead of the wall clock a received time may move this clock, in milliseconds. Entries
   * beyond that are counted as suspect.
   */
  public static final long AHEAD_MAX_MILLIS = 600_000L;

  private HybridTime last;

  public HybridClock(HybridTime last) {
    this.last = last;
  }

  /** Returns the greatest time used or accepted so far. */
  public HybridTime last() {
    return last;
  }

  /**
   * Returns a new timestamp, greater than all earlier timestamps. The exception is a backward clock
   * correction that leaves the last timestamp too far ahead of the wall clock.
   */
  public HybridTime stamp(long wallMillis) {
    HybridTime wall = HybridTime.ofWall(wallMillis);
    boolean corrected = last.wallMillis() > wall.wallMillis() + AHEAD_MAX_MILLIS;
    last = corrected || wall.compareTo(last) > 0 ? wall : last.next();
    return last;
  }

  /** Advances this clock to a received entry's time, unless that is too far ahead. */
  public Admission observe(HybridTime seen, long wallMillis) {
    if (seen.wallMillis() > HybridTime.ofWall(wallMillis).wallMillis() + AHEAD_MAX_MILLIS) {
      return Admission.SUSPECT;
    }
    if (seen.compareTo(last) > 0) {
      last = seen;
    }
    return Admission.ADMITTED;
  }

  /** Whether a received time was accepted or is too far ahead. */
  public enum Admission {
    ADMITTED,
    SUSPECT
  }
}
