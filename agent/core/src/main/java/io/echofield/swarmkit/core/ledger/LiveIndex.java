package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.tree.FingerprintTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * An in-memory index of the hybrid time and ID of every live entry, used to compute range digests.
 *
 * <p>It needs heap for every live entry. It is therefore built only when a peer reconciles LIVE, a
 * few tasks at a time, and kept until the live set is too large for it. It must not be read until
 * it is ready. Not thread-safe.
 */
public final class LiveIndex {
  /**
   * Length of the hybrid time that precedes the ID in a record, so that the newest entries sort
   * last.
   */
  public static final int KEY_BYTES = 6;

  /**
   * Maximum size of an indexed live set. Above it, nodes with complete logs reconcile only HEADS
   * . At this size the index takes 5 MB, and about 10 s to build after each start.
   */
  public static final int ENTRIES_MAX = 100_000;

  /** Number of tasks read from the store per build step. */
  static final int STEP_TASKS = 128;

  private final LedgerReader reader;
  private final LongSupplier liveEntryCount;
  private FingerprintTree tree = new FingerprintTree(KEY_BYTES);
  private boolean requested;
  private boolean unbounded;
  private boolean rosterRead;
  private Optional<TaskKey> lastIndexedKey = Optional.empty();
  private boolean ready;

  /** Creates an index. {@code liveEntryCount} supplies the size of the live set. */
  LiveIndex(LedgerReader reader, LongSupplier liveEntryCount) {
    this.reader = reader;
    this.liveEntryCount = liveEntryCount;
  }

  /** Removes the size limit, because a live-only node cannot reconcile without this index. */
  public void allowAnySize() {
    unbounded = true;
  }

  /** Returns whether the size of the live set permits building the index. */
  public boolean isAllowed() {
    return unbounded || liveEntryCount.getAsLong() <= ENTRIES_MAX;
  }

  /** Requests the index, which subsequent calls of {@link #build} then build. */
  public void request() {
    requested = true;
  }

  public boolean isRequested() {
    return requested;
  }

  /** Returns whether the index is complete. */
  public boolean isReady() {
    return ready;
  }

  /**
   * Indexes the next batch of tasks if the index was requested. Discards the index if the live set
   * has grown too large.
   */
  public void build() {
    if (requested && !isAllowed()) {
      tree = new FingerprintTree(KEY_BYTES);
      requested = false;
      rosterRead = false;
      lastIndexedKey = Optional.empty();
      ready = false;
    }
    if (!requested || ready) {
      return;
    }
    if (!rosterRead) {
      rosterRead = true;
      RosterEntries.arrivedAfter(0, reader).forEach(stored -> tree.add(record(stored.entry())));
    }
    List<TaskKey> page = reader.tasks(lastIndexedKey, STEP_TASKS);
    for (TaskKey key : page) {
      reader.live(key).forEach(stored -> tree.add(record(stored.entry())));
      lastIndexedKey = Optional.of(key);
    }
    ready = page.size() < STEP_TASKS;
  }

  /** Replaces the live entries of a task. */
  void replace(TaskKey key, List<StoredEntry> before, List<StoredEntry> after) {
    if (!isIndexed(key)) {
      return;
    }
    SortedSet<Bytes> removed = records(before);
    SortedSet<Bytes> added = records(after);
    added.removeAll(removed);
    removed.removeAll(records(after));
    removed.forEach(tree::remove);
    added.forEach(tree::add);
  }

  /** Returns whether the index already covers this task. */
  private boolean isIndexed(TaskKey key) {
    return ready
        || (rosterRead && key.equals(TaskId.ROSTER.key()))
        || lastIndexedKey.filter(last -> key.compareTo(last) <= 0).isPresent();
  }

  /** Returns the records of hybrid time and ID; call only if {@link #ready}. */
  public FingerprintTree tree() {
    if (!ready) {
      throw new IllegalStateException("the live set index has not been built yet");
    }
    return tree;
  }

  /** Returns the entry ID in an index record. */
  public static EntryId id(Bytes record) {
    return new EntryId(record.slice(KEY_BYTES, KEY_BYTES + EntryId.BYTES));
  }

  private static SortedSet<Bytes> records(List<StoredEntry> liveEntryCount) {
    List<Bytes> records = new ArrayList<>(liveEntryCount.size());
    liveEntryCount.forEach(stored -> records.add(record(stored.entry())));
    return new TreeSet<>(records);
  }

  private static Bytes record(Entry entry) {
    long bits = entry.hlc().bits();
    byte[] record = new byte[KEY_BYTES + EntryId.BYTES];
    for (int i = 0; i < KEY_BYTES; i++) {
      record[i] = (byte) (bits >>> (8 * (KEY_BYTES - 1 - i)));
    }
    entry.id().bytes().copyTo(record, KEY_BYTES);
    return Bytes.copyOf(record);
  }
}
