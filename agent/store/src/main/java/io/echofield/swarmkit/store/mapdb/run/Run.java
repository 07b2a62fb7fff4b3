package io.echofield.swarmkit.store.mapdb.run;

import com.google.common.collect.Iterators;
import io.echofield.swarmkit.store.mapdb.cell.Bloom;
import io.echofield.swarmkit.store.mapdb.cell.Cell;
import io.echofield.swarmkit.store.mapdb.cell.CellKeys;
import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import org.mapdb.BTreeMap;
import org.mapdb.DB;
import org.mapdb.DBException;
import org.mapdb.DBMaker;
import org.mapdb.Serializer;

/**
 * One sorted run of the ledger: an immutable MapDB file. Not thread-safe; several threads may each
 * open the same run.
 */
public final class Run implements AutoCloseable {
  /**
   * Name of the cell map in the MapDB file. This and the following names are part of the format.
   */
  static final String CELLS = "cells";

  static final String BLOOM = "bloom";
  static final String COUNT = "count";

  /** Name of the Bloom filter's key count. Earlier releases neither write nor read it. */
  static final String BLOOM_KEYS = "bloom-keys";

  /** Name of the count of removed entries. Present only in runs with entry tombstones. */
  static final String REMOVED_ENTRIES = "removed-entries";

  private final BatchRange span;
  private final long bytes;
  private final DB db;
  private final BTreeMap<byte[], byte[]> cells;
  private final long count;
  private final long removedEntries;
  private final long firstArrival;
  private final long lastArrival;

  /** The run's Bloom filter; empty if the run was opened only for a sequential scan. */
  private final Optional<Bloom> bloom;

  private Run(BatchRange span, long bytes, DB db, boolean forLookups) {
    this.span = span;
    this.bytes = bytes;
    this.db = db;
    this.cells = db.treeMap(CELLS, Serializer.BYTE_ARRAY_DELTA, Serializer.BYTE_ARRAY).open();
    this.bloom =
        forLookups
            ? Optional.of(Bloom.of(db.atomicVar(BLOOM, Serializer.BYTE_ARRAY).open().get()))
            : Optional.empty();
    this.count = db.atomicLong(COUNT).open().get();
    this.removedEntries =
        db.exists(REMOVED_ENTRIES) ? db.atomicLong(REMOVED_ENTRIES).open().get() : 0;
    byte[] first = cells.ceilingKey(CellKeys.tableStart(CellKeys.ENTRY));
    boolean hasEntries = first != null && first[0] == CellKeys.ENTRY;
    this.firstArrival = hasEntries ? CellKeys.arrival(first) : Long.MAX_VALUE;
    this.lastArrival =
        hasEntries
            ? CellKeys.arrival(cells.lowerKey(CellKeys.tableStart((byte) (CellKeys.ENTRY + 1))))
            : 0;
  }

  /**
   * Opens a run whose checksums were verified.
   *
   * @throws IOException also if MapDB cannot read it
   */
  public static Run open(RunFiles files, BatchRange span) throws IOException {
    return open(files, span, true);
  }

  /** Opens a run like {@link #open}, but does not load its Bloom filter. */
  static Run openToMerge(RunFiles files, BatchRange span) throws IOException {
    return open(files, span, false);
  }

  private static Run open(RunFiles files, BatchRange span, boolean forLookups) throws IOException {
    try {
      DB db =
          DBMaker.volumeDB(RunBuilder.volume(files.data(span), true), true)
              .concurrencyDisable()
              .readOnly()
              .make();
      return new Run(span, files.bytes(span), db, forLookups);
    } catch (DBException | InternalError e) {
      throw new IOException("MapDB cannot open " + files.data(span) + ": " + e, e);
    }
  }

  public BatchRange span() {
    return span;
  }

  /** Length of the file. */
  long bytes() {
    return bytes;
  }

  /** The number of cells, removed ones included. */
  long count() {
    return count;
  }

  /** Returns the number of entries that this run marks as removed. */
  long removedEntries() {
    return removedEntries;
  }

  /** Returns an upper bound of the number of keys in the Bloom filter. */
  long bloomKeys() {
    return db.exists(BLOOM_KEYS) ? db.atomicLong(BLOOM_KEYS).open().get() : count;
  }

  /** The greatest arrival number of an entry in this run, 0 if it has none. */
  long lastArrival() {
    return lastArrival;
  }

  /**
   * Returns the value, {@link Cell#TOMBSTONE} if this run marks the key as removed, null if it does
   * not have it.
   *
   * @param hash {@link Bloom#hash} of the key
   */
  byte[] get(byte[] key, long hash) {
    return mayContain(key, hash) ? cells.get(key) : null;
  }

  /** Iterates in key order, starting at the given key. */
  Iterator<Cell> iteratorFrom(byte[] key, boolean inclusive) {
    Iterator<Map.Entry<byte[], byte[]>> entries = cells.entryIterator(key, inclusive, null, false);
    return Iterators.transform(entries, entry -> new Cell(entry.getKey(), entry.getValue()));
  }

  @Override
  public void close() {
    db.close();
  }

  /**
   * Whether Bloom filters cover this kind of key. Entry keys are excluded, because their arrival
   * range locates them.
   */
  static boolean isBloomKey(byte[] key) {
    return key[0] == CellKeys.ID || key[0] == CellKeys.LIVE || key[0] == CellKeys.STATE;
  }

  private boolean mayContain(byte[] key, long hash) {
    if (key[0] == CellKeys.ENTRY) {
      long arrival = CellKeys.arrival(key);
      return arrival >= firstArrival && arrival <= lastArrival;
    }
    return !isBloomKey(key) || bloom.isEmpty() || bloom.get().mayContain(hash);
  }
}
