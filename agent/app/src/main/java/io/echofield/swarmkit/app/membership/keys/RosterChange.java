package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.ledger.Body.RosterItem.Member;
import io.echofield.swarmkit.core.ledger.Body.RosterItem.Pause;
import io.echofield.swarmkit.core.ledger.Body.RosterItem.Revoke;
import java.util.List;
import java.util.Optional;

/**
 * The changes in the next version of a roster.
 *
 * @param added new members, or members with another name or other capabilities
 * @param removed members that leave, each with the end of its accepted entries
 * @param pause pauses or resumes actions throughout the swarm, if present
 * @param newKey whether the swarm gets another key; it always does when a member leaves
 * @param encrypt whether the swarm begins to encrypt
 */
public record RosterChange(
    List<Member> added,
    List<Revoke> removed,
    Optional<Pause> pause,
    boolean newKey,
    boolean encrypt) {
  public RosterChange {
    added = List.copyOf(added);
    removed = List.copyOf(removed);
    newKey |= !removed.isEmpty();
    if (added.isEmpty() && pause.isEmpty() && !newKey && !encrypt) {
      throw new IllegalArgumentException("a roster change must not be empty");
    }
  }

  public RosterChange(
      List<Member> added, List<Revoke> removed, Optional<Pause> pause, boolean newKey) {
    this(added, removed, pause, newKey, false);
  }

  /**
   * Begins encryption. The key stays, because a new one would lock out members that have only a
   * radio.
   */
  public static RosterChange encryption() {
    return new RosterChange(List.of(), List.of(), Optional.empty(), false, true);
  }

  public static RosterChange add(Member member) {
    return new RosterChange(List.of(member), List.of(), Optional.empty(), false);
  }

  /** Removes members. Rotates the key even if the list is empty. */
  public static RosterChange remove(List<Revoke> revokes) {
    return new RosterChange(List.of(), revokes, Optional.empty(), true);
  }

  /** Pauses or resumes the swarm. */
  public static RosterChange pause(Pause pause) {
    return new RosterChange(List.of(), List.of(), Optional.of(pause), false);
  }

  /** Replaces the swarm's key and keeps the members. */
  public static RosterChange rotate() {
    return new RosterChange(List.of(), List.of(), Optional.empty(), true);
  }
}
