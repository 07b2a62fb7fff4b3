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
  static final int EXPORTERS_MAX = 64;

  private final SortedMap<Author, Long> confirmedArrivalByMember = new TreeMap<>();
  private final SortedMap<Author, PeerHoldings> holdingsByExporter = new TreeMap<>();

  /** Records that a member's fingerprint matched, which confirms all entries stored here. */
  public void onPeerInSync(Author member, long arrivals) {
    if (confirmedArrivalByMember.size() < MEMBERS_MAX
        || confirmedArrivalByMember.containsKey(member)) {
      confirmedArrivalByMember.put(member, arrivals);
    }
  }

  /** Forgets a member: it restarted and may have lost its store. */
  public void forget(Author member) {
    confirmedArrivalByMember.remove(member);
    holdingsByExporter.remove(member);
  }

  /**
   * Records the log heads of a bundle's exporter. The first part of a bundle replaces the heads
   * from earlier bundles.
   */
  public void onBundleHeads(Author exporter, Message.Heads heads, Ledger ledger) {
    if (heads.lower().isEmpty()) {
      forget(exporter);
    }
    if (holdingsByExporter.size() < EXPORTERS_MAX || holdingsByExporter.containsKey(exporter)) {
      holdingsByExporter
          .computeIfAbsent(exporter, any -> new PeerHoldings())
          .recordHeads(heads, ledger);
    }
  }

  public boolean holds(Author member, StoredEntry entry, Ledger ledger) {
    PeerHoldings holdings = holdingsByExporter.get(member);
    return entry.arrival() <= confirmedArrivalByMember.getOrDefault(member, 0L)
        || (holdings != null && holdings.holds(entry, ledger));
  }
}
