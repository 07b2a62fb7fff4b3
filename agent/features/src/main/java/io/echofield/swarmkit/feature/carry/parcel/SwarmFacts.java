package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the ledger says about parcels. Thread-safe, but must not be called on the driver thread. */
public interface SwarmFacts {
  /** Returns the present members. */
  Map<Author, Member> members();

  /** Returns a member that was removed. */
  Optional<Member> formerMember(Author author);

  /**
   * Returns the parcels whose task has ended, or whose origin or destination was removed from the
   * swarm.
   */
  List<SignedParcel> ended(List<SignedParcel> parcels);

  /** Whether a member is the base that took over last. */
  boolean isNewestBase(Author member);
}
