package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Entries that no peer reachable on a link has confirmed, for display.
 *
 * @param count the number of pending entries among those examined
 * @param bytes the total canonical size of the counted entries
 * @param complete whether all entries were examined; if not, there may be more
 * @param oldest the oldest pending entries
 * @param unconfirmedByPeer for each reachable peer, how many of the examined entries it has not
 *     confirmed, including those that another peer has
 */
public record PendingEntries(
    long count,
    long bytes,
    boolean complete,
    List<StoredEntry> oldest,
    SortedMap<Author, Long> unconfirmedByPeer) {
  public PendingEntries {
    oldest = List.copyOf(oldest);
    unconfirmedByPeer = Collections.unmodifiableSortedMap(new TreeMap<>(unconfirmedByPeer));
  }
}
