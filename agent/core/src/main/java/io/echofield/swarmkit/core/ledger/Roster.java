package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;
import java.util.Optional;

/** The members of the swarm and their rights. Changes only between events. Not thread-safe. */
public interface Roster {
  /**
   * Returns the version of the current roster; 0 in an open swarm and before the first roster was
   * read.
   */
  long version();

  /**
   * Returns whether the swarm has no key: anyone on a link can write, and no node runs a task of
   * another.
   */
  boolean isOpen();

  /**
   * Returns whether remote remediation is paused: no member may start an action that changes
   * something.
   */
  default boolean isPaused() {
    return false;
  }

  /** Returns the members in the order of key IDs. */
  List<Member> members();

  Optional<Member> member(Author author);

  /** Returns whether a member has the authority key. After a takeover, two may have it. */
  default boolean isBase(Author author) {
    return member(author).filter(Member::hasAuthority).isPresent();
  }

  /** Returns a member that was removed as lost: its entries and its orders stay valid (K-20). */
  default Optional<Member> lostMember(Author author) {
    return Optional.empty();
  }

  /**
   * Returns the 32-byte public key of an author, if known from the roster, the authority or this
   * node itself, and in an open swarm also from a peer. Includes revoked members: a key shows who
   * signed, not whether the entry is accepted.
   */
  Optional<Bytes> publicKey(Author author);
}
