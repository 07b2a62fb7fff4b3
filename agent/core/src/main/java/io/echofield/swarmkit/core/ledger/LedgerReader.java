package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks up entries in a ledger that may be larger than the heap.
 *
 * <p>Sees all committed writes. Called only from the thread that owns the node. Lists are bounded
 * by the caller's {@code max}. | @implSpec an I/O failure is thrown as {@link
 * java.io.UncheckedIOException}: the driver then reopens the store and rebuilds the core
 */
public interface LedgerReader extends HistoryReader {
  boolean contains(EntryId id);

  /** Returns entries whose ID begins with these 8 to 32 bytes, ordered by ID. */
  List<StoredEntry> byPrefix(Bytes idPrefix, int max);

  /**
   * Returns the entries of a log with {@code fromSeq <= seq <= toSeq}, with all branches, ordered
   * by seq, then ID.
   */
  List<StoredEntry> log(LogId log, long fromSeq, long toSeq, int max);

  /**
   * Returns the live entries of a task, in the order of IDs; empty if it is unknown. Use {@link
   * RosterEntries} for the roster, because the store keeps no live list for a large roster.
   */
  List<StoredEntry> live(TaskKey key);

  /**
   * Like {@link #live(TaskKey)}, but may reuse the given entries, keyed by arrival number, instead
   * of reading them.
   */
  default List<StoredEntry> live(TaskKey key, Map<Long, StoredEntry> loadedByArrival) {
    return live(key);
  }

  /**
   * Returns the keys of known tasks in ascending order, greater than {@code after} if given,
   * without the roster's.
   */
  List<TaskKey> tasks(Optional<TaskKey> after, int max);

  /** Returns the keys that begin with these 1 to 16 hex digits, ascending. */
  List<TaskKey> tasksByHexPrefix(String hexDigits, int max);

  /** Returns entries in the order of arrival, after {@code afterArrival}. */
  List<StoredEntry> arrivals(long afterArrival, int max);
}
