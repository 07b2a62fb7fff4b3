package io.echofield.swarmkit.data.cargo;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import java.util.List;
import java.util.Optional;

/** The vans and USB drives, as a feature with a {@link Cargo} sees them. Thread-safe. */
public interface Carriers {
  /**
   * A carrier that has got data of a shipment.
   *
   * @param van the van's name; empty for a drive
   * @param sinceMillis when it last got any
   * @param complete whether it got all that was waiting
   */
  record Loaded(Optional<String> van, long sinceMillis, boolean complete) {}

  /** Whether a word of a machine's consent makes it a van. */
  static boolean isConsent(String word) {
    return word.equals("carry") || word.startsWith("carry=");
  }

  /** Whether a van of this name still belongs to the swarm. A removed one delivers nothing. */
  static boolean isMember(String van, List<Member> members) {
    return members.stream().anyMatch(member -> member.name().text().equals(van));
  }

  /** Signals that there may be new shipments. Never blocks. */
  void wake();

  /** Returns the carriers that had a shipment of this node when it last saw them. */
  List<Loaded> carrying(Author destination, String shipment);

  /**
   * What this node carries for others, and how much it may.
   *
   * @param companions the members for which it takes nothing home yet, because they lost the base
   *     together with it
   */
  record Load(List<Parcel> parcels, long limitBytes, List<Author> companions) {}

  /** Returns this node's load; empty unless it runs and accepts {@code carry}. */
  Optional<Load> load();
}
