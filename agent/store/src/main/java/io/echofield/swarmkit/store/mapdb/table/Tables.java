package io.echofield.swarmkit.store.mapdb.table;

import com.google.common.collect.Iterators;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.store.Crc;
import io.echofield.swarmkit.store.mapdb.cell.Arrivals;
import io.echofield.swarmkit.store.mapdb.cell.Cell;
import io.echofield.swarmkit.store.mapdb.cell.CellKeys;
import io.echofield.swarmkit.store.mapdb.cell.EntryValue;
import io.echofield.swarmkit.store.mapdb.run.LayeredCells;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Provides typed access to the store's cells: entries, the indexes over them, live lists and the
 * node's state.
 *
 * <p>An entry is stored once, under its arrival number; everything else refers to that number. Each
 * result is compared with the request, so damage causes an {@link UncheckedIOException}, never a
 * wrong answer. Not thread-safe.
 */
public final class Tables {
  private static final int CRC_BYTES = 4;

  /** Placeholder value of index cells, whose key holds all the information. */
  private static final byte[] PRESENT = {1};

  private static final Comparator<StoredEntry> BY_ID =
      Comparator.comparing(stored -> stored.entry().id());
  private static final Comparator<StoredEntry> BY_SEQ_THEN_ID =
      Comparator.comparingLong((StoredEntry stored) -> stored.entry().seq()).thenComparing(BY_ID);

  private final EntryCodec codec;
  private final LayeredCells cells;
  private long lastArrival;

  public Tables(LayeredCells cells, EntryCodec codec) {
    this.cells = cells;
    this.codec = codec;
    this.lastArrival = cells.lastArrival();
  }

  public LayeredCells cells() {
    return cells;
  }

  /** The greatest arrival number, 0 if none. */
  public long lastArrival() {
    return lastArrival;
  }

  void append(StoredEntry stored) {
    Entry entry = stored.entry();
    long arrival = stored.arrival();
    cells.put(CellKeys.entry(arrival), EntryValue.encode(stored));
    byte[] id = CellKeys.id(entry.id().bytes());
    byte[] same = cells.get(id);
    cells.put(id, same == null ? Arrivals.encode(arrival) : Arrivals.append(same, arrival));
    cells.put(CellKeys.log(entry.log(), entry.seq(), entry.id(), arrival), PRESENT);
    entry.key().ifPresent(key -> cells.put(CellKeys.history(key, arrival), PRESENT));
    lastArrival = Math.max(lastArrival, arrival);
  }

  /** Removes an entry from all indexes but the live lists; does nothing if it was lost. */
  void remove(long arrival) {
    byte[] value = cells.get(CellKeys.entry(arrival));
    if (value == null) {
      return;
    }
    Entry entry = decode(arrival, value).entry();
    cells.remove(CellKeys.entry(arrival));
    byte[] id = CellKeys.id(entry.id().bytes());
    byte[] same = cells.get(id);
    long[] others =
        same == null
            ? new long[0]
            : Arrays.stream(Arrivals.decode(same, 0)).filter(at -> at != arrival).toArray();
    if (others.length == 0) {
      cells.remove(id);
    } else {
      cells.put(id, Arrivals.encode(others));
    }
    cells.remove(CellKeys.log(entry.log(), entry.seq(), entry.id(), arrival));
    entry.key().ifPresent(key -> cells.remove(CellKeys.history(key, arrival)));
  }

  /** Returns an entry's arrival number, 0 if it is not stored. */
  public long arrivalOf(EntryId id) {
    byte[] found = cells.get(CellKeys.id(id.bytes()));
    if (found != null) {
      for (long arrival : Arrivals.decode(found, 0)) {
        if (entry(arrival).entry().id().equals(id)) {
          return arrival;
        }
      }
    }
    return 0;
  }

  /**
   * Returns the arrival number of an entry that the caller expects to be stored, 0 if it is not.
   *
   * <p>Faster than {@link #arrivalOf}: it reads the entry only if the IDs of two stored entries
   * share a prefix.
   */
  long arrivalOfStored(EntryId id) {
    byte[] found = cells.get(CellKeys.id(id.bytes()));
    if (found == null) {
      return 0;
    }
    long[] candidates = Arrivals.decode(found, 0);
    return candidates.length == 1 ? candidates[0] : arrivalOf(id);
  }

  /** Returns the entries whose ID starts with a prefix of at least 8 bytes, sorted by ID. */
  List<StoredEntry> byPrefix(Bytes prefix) {
    byte[] found = cells.get(CellKeys.id(prefix));
    List<StoredEntry> matching = new ArrayList<>();
    if (found != null) {
      for (long arrival : Arrivals.decode(found, 0)) {
        StoredEntry stored = entry(arrival);
        Bytes id = stored.entry().id().bytes();
        check(
            id.startsWith(prefix.slice(0, EntryId.PREFIX_BYTES)),
            "the id index refers to the wrong",
            arrival);
        if (id.startsWith(prefix)) {
          matching.add(stored);
        }
      }
    }
    matching.sort(BY_ID);
    return matching;
  }

  /** Returns the entry for an arrival number from an index. */
  public StoredEntry entry(long arrival) {
    byte[] value = cells.get(CellKeys.entry(arrival));
    check(value != null, "an index refers to a missing", arrival);
    return decode(arrival, value);
  }

  public List<StoredEntry> arrivals(long after, int max) {
    List<StoredEntry> found = new ArrayList<>();
    if (after >= CellKeys.ARRIVAL_MAX) {
      return found;
    }
    Iterator<Cell> more =
        cells.iteratorFrom(
            CellKeys.entry(Math.max(0, after)), false, CellKeys.tableStart(CellKeys.ENTRY));
    while (found.size() < max && more.hasNext()) {
      Cell next = more.next();
      found.add(decode(CellKeys.arrival(next.key()), next.value()));
    }
    return found;
  }

  /** Returns a log's entries between two sequence numbers, both included. */
  public List<StoredEntry> log(LogId log, long fromSeq, long toSeq, int max) {
    List<StoredEntry> found = new ArrayList<>();
    byte[] last = CellKeys.logEnd(log, toSeq);
    byte[] before = new byte[0];
    EntryCursor entries = new EntryCursor();
    Iterator<Cell> keys =
        cells.iteratorFrom(
            CellKeys.logStart(log, fromSeq), true, CellKeys.tableStart(CellKeys.LOG));
    while (keys.hasNext()) {
      byte[] key = keys.next().key();
      // Entries that share a sequence number and the first ID bytes are sorted by arrival here:
      // read them all, then sort.
      boolean tied = before.length > 0 && CellKeys.startsWith(key, before);
      if (Arrays.compareUnsigned(key, last) > 0 || (found.size() >= max && !tied)) {
        break;
      }
      StoredEntry stored = entries.seek(CellKeys.arrival(key));
      Entry entry = stored.entry();
      check(
          Arrays.equals(key, CellKeys.log(entry.log(), entry.seq(), entry.id(), stored.arrival())),
          "the log index refers to the wrong",
          stored.arrival());
      found.add(stored);
      before = Arrays.copyOf(key, CellKeys.LOG_ORDER_BYTES);
    }
    found.sort(BY_SEQ_THEN_ID);
    return found.size() > max ? found.subList(0, max) : found;
  }

  /**
   * A cursor for entries with nearly consecutive arrival numbers, such as those of one log.
   * Stepping to the next cell costs a tenth of a search.
   */
  private final class EntryCursor {
    private static final int STEPS_MAX = 8;

    private Iterator<Cell> iterator = Collections.emptyIterator();
    private long last = -STEPS_MAX;

    StoredEntry seek(long arrival) {
      long from = last;
      last = arrival;
      if (arrival <= from || arrival - from > STEPS_MAX) {
        iterator = Collections.emptyIterator();
        return entry(arrival);
      }
      if (!iterator.hasNext()) {
        iterator =
            cells.iteratorFrom(CellKeys.entry(arrival), true, CellKeys.tableStart(CellKeys.ENTRY));
      }
      for (int steps = 0; steps < STEPS_MAX && iterator.hasNext(); steps++) {
        Cell cell = iterator.next();
        if (CellKeys.arrival(cell.key()) == arrival) {
          return decode(arrival, cell.value());
        }
      }
      iterator = Collections.emptyIterator();
      return entry(arrival);
    }
  }

  public List<StoredEntry> history(TaskKey task, long after, int max) {
    List<StoredEntry> found = new ArrayList<>();
    if (after >= CellKeys.ARRIVAL_MAX || max <= 0) {
      return found;
    }
    byte[] from = CellKeys.history(task, Math.max(0, after));
    byte[] ofTask = Arrays.copyOf(from, 1 + TaskKey.BYTES);
    Iterator<Cell> keys = cells.iteratorFrom(from, false, ofTask);
    // Use a sequential cursor for the roster, whose entries arrive in thousands and are all read at
    // startup.
    LongFunction<StoredEntry> entries =
        task.equals(TaskKey.ROSTER) ? new EntryCursor()::seek : this::entry;
    while (found.size() < max && keys.hasNext()) {
      StoredEntry stored = entries.apply(CellKeys.arrival(keys.next().key()));
      check(
          stored.entry().key().equals(Optional.of(task)),
          "the history refers to the wrong",
          stored.arrival());
      found.add(stored);
    }
    return found;
  }

  /** Returns the arrival numbers of a task's live entries, sorted by ID. */
  public long[] live(TaskKey task) {
    byte[] key = CellKeys.live(task);
    byte[] value = cells.get(key);
    return value == null ? new long[0] : live(new Cell(key, value));
  }

  /** Decodes a live list. */
  public static long[] live(Cell cell) {
    verifyChecksum(cell, "the list of live entries of task " + CellKeys.task(cell.key()));
    return Arrivals.decode(cell.value(), CRC_BYTES);
  }

  /** Decodes the arrivals of entries whose IDs share a prefix. */
  public static long[] arrivals(Cell id) {
    return Arrivals.decode(id.value(), 0);
  }

  void putLive(TaskKey task, long[] arrivals) {
    byte[] key = CellKeys.live(task);
    if (arrivals.length == 0) {
      cells.remove(key);
    } else {
      cells.put(key, withChecksum(key, Arrivals.encode(arrivals)));
    }
  }

  /** Returns the keys of tasks with live entries, in ascending order, without the roster. */
  List<TaskKey> tasks(Bytes from, boolean inclusive, Bytes to, int max) {
    List<TaskKey> keys = new ArrayList<>();
    Iterator<Cell> lists =
        cells.iteratorFrom(CellKeys.live(from), inclusive, CellKeys.tableStart(CellKeys.LIVE));
    while (keys.size() < max && lists.hasNext()) {
      TaskKey task = CellKeys.task(lists.next().key());
      if (task.bytes().compareTo(to) > 0) {
        break;
      }
      if (!task.equals(TaskId.ROSTER.key())) {
        keys.add(task);
      }
    }
    return keys;
  }

  void putState(Bytes stateKey, byte[] content) {
    byte[] key = CellKeys.state(stateKey);
    cells.put(key, withChecksum(key, content));
  }

  void removeState(Bytes stateKey) {
    cells.remove(CellKeys.state(stateKey));
  }

  /** Iterates over the content of all state cells, in key order. */
  Iterator<byte[]> states() {
    return Iterators.transform(cells.table(CellKeys.STATE), Tables::state);
  }

  /** Returns the content of a state cell. */
  static byte[] state(Cell cell) {
    verifyChecksum(cell, "the state of the node");
    return Arrays.copyOfRange(cell.value(), CRC_BYTES, cell.value().length);
  }

  private StoredEntry decode(long arrival, byte[] value) {
    try {
      return EntryValue.decode(arrival, value, codec);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the content prefixed with a CRC over the key and the content. */
  private static byte[] withChecksum(byte[] key, byte[] content) {
    byte[] value = new byte[CRC_BYTES + content.length];
    System.arraycopy(content, 0, value, CRC_BYTES, content.length);
    return ByteBuffer.wrap(value).putInt(crc(key, value)).array();
  }

  private static void verifyChecksum(Cell cell, String what) {
    byte[] value = cell.value();
    if (value.length < CRC_BYTES || ByteBuffer.wrap(value).getInt() != crc(cell.key(), value)) {
      throw new UncheckedIOException(new IOException(what + " is damaged"));
    }
  }

  private static int crc(byte[] key, byte[] value) {
    return Crc.of(Crc.of(key, 0, key.length), value, CRC_BYTES, value.length);
  }

  private static void check(boolean condition, String what, long arrival) {
    if (!condition) {
      throw new UncheckedIOException(
          new IOException(what + " entry with arrival number " + arrival));
    }
  }
}
