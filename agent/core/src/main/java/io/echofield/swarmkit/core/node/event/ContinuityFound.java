package io.echofield.swarmkit.core.node.event;

import java.util.Optional;

/**
 * The continuity record that was found beside the store when it was opened.
 *
 * @param damaged whether there is a record that cannot be read
 * @param kept the record; empty if there is none or it is damaged
 * @param place whether the record is still where it was written
 * @param detail what differs, for operators; empty if nothing does
 * @param enteredWallMillis when this node last moved to its swarm, with a new ledger; 0: never
 */
public record ContinuityFound(
    boolean damaged,
    Optional<Continuity> kept,
    Place place,
    String detail,
    long enteredWallMillis) {
  /** What is found of a node that never moved. */
  public ContinuityFound(boolean damaged, Optional<Continuity> kept, Place place, String detail) {
    this(damaged, kept, place, detail, 0);
  }

  /** Where a record is, compared with where it was written. */
  public enum Place {
    /** In the same file on the same machine, as far as can be determined. */
    SAME,
    /** In a new file of the same name and place, which a restore created. */
    PUT_BACK,
    /** In another file in another place. */
    COPIED,
    /** On another machine. */
    OTHER_MACHINE
  }

  public static ContinuityFound nothing() {
    return new ContinuityFound(false, Optional.empty(), Place.SAME, "");
  }

  public static ContinuityFound damaged(String detail) {
    return new ContinuityFound(true, Optional.empty(), Place.SAME, detail);
  }

  /** Returns the same, for a node that moved at this time. */
  public ContinuityFound entered(long wallMillis) {
    return new ContinuityFound(damaged, kept, place, detail, wallMillis);
  }
}
