package io.echofield.swarmkit.core.sync.peers;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.Message;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Entries that each member has confirmed since this process started, over any link or in a bundle.
 * An export for that member can omit them. Not thread-safe.
 */
public final class ConfirmedEntries {
  /**
   * Maximum number of members whose last matching digest is remembered. Further ones are ignored.
   */
  static final int MEMBERS_MAX = 4_096;

  /**
   * Maximum number of bundle exporters whose log heads are remembered. Further ones are ignored.
   */
  static final int MAKERS_MAX = 64;

  private final SortedMap<Author, Long> agreed = new TreeMap<>();
  private final SortedMap<Author, PeerHoldings> carried = new TreeMap<>();

  /** Notes that a member reported an equal fingerprint of all entries stored here. */
  public void agrees(Author member, long arrivals) {
    if (agreed.size() < MEMBERS_MAX || agreed.containsKey(member)) {
      agreed.put(member, arrivals);
    }
  }

  /** Forgets a member: it restarted and may have lost its store. */
  public void forget(Author member) {
    agreed.remove(member);
    carried.remove(member);
  }

  /**
   * Notes what a member held when it wrote a file; the first part of a file replaces earlier ones.
   */
  public void carried(Author maker, Message.Heads heads, Ledger ledger) {
    if (heads.lower().isEmpty()) {
      forget(maker);
    }
    if (carried.size() < MAKERS_MAX || carried.containsKey(maker)) {
      carried.computeIfAbsent(maker, any -> new PeerHoldings()).show(heads, ledger);
    }
  }

  public boolean holds(Author member, StoredEntry entry, Ledger ledger) {
    PeerHoldings holdings = carried.get(member);
    return entry.arrival() <= agreed.getOrDefault(member, 0L)
        || (holdings != null && holdings.holds(entry, ledger));
  }
}
