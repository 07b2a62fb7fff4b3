package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.TaskKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads a ledger's roster entries, accepted or not, and maintains their digest.
 *
 * <p>Each removal adds an entry for every member, and all of them stay live. So they are read page
 * by page from the history, and only a short roster also has a live list in the store. Not
 * thread-safe.
 */
public final class RosterEntries {
  /**
   * Maximum number of roster entries for which a live list is stored. The list is rewritten in each
   * commit, and only releases limited to store format 2 read it.
   */
  public static final int LIVE_LIST_MAX = 4_096;

  private LiveDigest digest = LiveDigest.EMPTY;
  private final ArrayList<EntryId> liveIds = new ArrayList<>();

  /**
   * Returns the roster's entries that arrived after the given arrival number, in the order of
   * arrival.
   */
  public static Stream<StoredEntry> arrivedAfter(long arrival, HistoryReader reader) {
    return reader.streamHistory(TaskKey.ROSTER, arrival);
  }

  /** Reads all roster entries of a ledger into a new digest. */
  public static RosterEntries of(HistoryReader reader) {
    RosterEntries all = new RosterEntries();
    arrivedAfter(0, reader).forEach(stored -> all.add(stored.entry().id()));
    return all;
  }

  /** Adds an entry, which must not have been added before. */
  void add(EntryId id) {
    digest = digest.plus(id);
    if (hasLiveList()) {
      liveIds.add(-Collections.binarySearch(liveIds, id) - 1, id);
    } else {
      liveIds.clear();
      liveIds.trimToSize();
    }
  }

  /** Returns the roster's contribution to the digest of the live set. */
  public LiveDigest digest() {
    return digest;
  }

  /** Returns whether the roster is short enough to have a live list. */
  public boolean hasLiveList() {
    return digest.count() <= LIVE_LIST_MAX;
  }

  /** Returns the live list for the store, ordered by ID; empty if the roster has none. */
  public List<EntryId> liveList() {
    return List.copyOf(liveIds);
  }
}
