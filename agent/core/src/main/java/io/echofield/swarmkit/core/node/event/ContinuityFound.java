package io.echofield.swarmkit.core.node.event;

import java.util.Optional;

/**
 * The continuity record that was found beside the store when it was opened.
 *
 * @param damaged whether there is a record that cannot be read
 * @param savedRecord the record; empty if there is none or it is damaged
 * @param place whether the record is still where it was written
 * @param detail what differs, for operators; empty if nothing does
 * @param enteredWallMillis when this node last moved to its swarm, with a new ledger; 0: never
 */
public record ContinuityFound(
    boolean damaged,
    Optional<Continuity> savedRecord,
    Place place,
    String detail,
    long enteredWallMillis) {
  /** Creates the result for a node that has never moved to another swarm. */
  public ContinuityFound(
      boolean damaged, Optional<Continuity> savedRecord, Place place, String detail) {
    this(damaged, savedRecord, place, detail, 0);
  }

  /** Where a record is, compared with where it was written. */
  public enum Place {
    /** The record is in the same file on the same machine, as far as can be determined. */
    SAME,
    /** The record is at the same path, but in a new file that a restore created. */
    PUT_BACK,
    /** The record is in another file at another path. */
    COPIED,
    /** The record is on another machine. */
    OTHER_MACHINE
  }

  public static ContinuityFound none() {
    return new ContinuityFound(false, Optional.empty(), Place.SAME, "");
  }

  public static ContinuityFound damaged(String detail) {
    return new ContinuityFound(true, Optional.empty(), Place.SAME, detail);
  }

  /** Returns a copy with the time at which the node moved to its swarm. */
  public ContinuityFound withEnteredTime(long wallMillis) {
    return new ContinuityFound(damaged, savedRecord, place, detail, wallMillis);
  }
}
