package io.echofield.swarmkit.feature.collect.files.station;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.store.Crc;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * A hash table on disk that maps paths to {@link TrackedFile}s, so that the heap does not grow with
 * a folder. Not thread-safe. Disk errors are thrown as {@link UncheckedIOException}.
 *
 * <p>The first bits of a path's hash select a page of 32 slots. A slot holds 16 bytes of that hash,
 * the record and a CRC-32C. When a page is full, the table doubles.
 *
 * <p>Slots are overwritten in place, which still works on a full disk, where deleting delivered
 * files matters most. No journal is needed: a damaged slot counts as free, and its file is sent
 * again.
 */
final class FileIndex implements Closeable {
  private static final String FILE = "index";
  private static final String DRAFT = "index.new";
  private static final int KEY_BYTES = 16;
  private static final int SLOT_BYTES = 128;
  private static final int CHECKSUM_OFFSET = SLOT_BYTES - Integer.BYTES;
  private static final int PAGE_BYTES = 4_096;
  private static final int PAGES_MIN = 16;

  /** Maximum number of pages: 512 MiB, enough for a million files. */
  private static final int PAGES_MAX = 1 << 17;

  private static final Bytes FREE_SLOT = Bytes.copyOf(new byte[SLOT_BYTES]);

  private final FileTree tree;
  // A bit for each slot. They are kept in memory, so that neither a start nor a scan writes to the
  // disk.
  private BitSet handled = new BitSet();
  private BitSet seen = new BitSet();

  private FileTally tally = new FileTally();
  private FileTree.Handle file;
  private int pages;
  private long count;
  private boolean growthFailed;
  private boolean overflowed;

  /** A killed process may have left unsynced changes. */
  private boolean unsynced = true;

  /** The last piece for which the receiver has signed. No file of a later one is deleted. */
  private long confirmedPiece;

  /** The first bytes of the hash of a path. */
  record Key(long high, long low) {
    static Key of(String path) {
      return at(SwarmHash.sha256().digest(path.getBytes(UTF_8)), 0);
    }

    private static Key at(byte[] bytes, int offset) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes);
      return new Key(buffer.getLong(offset), buffer.getLong(offset + Long.BYTES));
    }

    private byte[] bytes() {
      return ByteBuffer.allocate(KEY_BYTES).putLong(high).putLong(low).array();
    }
  }

  /** A slot in a page that has been read; its offset is -1 if there is none. */
  private static final class Place {
    final int number;
    final byte[] page;
    final int slot;

    Place(int number, byte[] page, int slot) {
      this.number = number;
      this.page = page;
      this.slot = slot;
    }

    boolean exists() {
      return slot >= 0;
    }

    int bit() {
      return bitOf(number, slot);
    }

    Key key() {
      return Key.at(page, slot);
    }
  }

  /** Opens the table. It can be used after the first {@link #reset}. */
  FileIndex(FileTree tree) throws IOException {
    this.tree = tree;
    tree.delete(DRAFT);
    try (FileTree.Handle found = tree.openToWrite(FILE, FileTree.PRIVATE)) {
      long sizeMin = (long) PAGES_MIN * PAGE_BYTES;
      if (found.size() < sizeMin || Long.bitCount(found.size()) != 1) {
        found.truncate(0);
        ByteRanges.allocate(found, 0, sizeMin);
      }
      pages = (int) (found.size() / PAGE_BYTES);
    }
    tree.syncFolder("");
    file = tree.openToWrite(FILE, FileTree.PRIVATE);
  }

  long count() {
    return count;
  }

  FileTally tally() {
    return tally;
  }

  void setConfirmedPiece(long number) {
    confirmedPiece = number;
  }

  boolean isConfirmed(long piece) {
    return piece <= confirmedPiece;
  }

  /** Whether a file was left out since the last reset, because the table could not grow. */
  boolean hasOverflowed() {
    return overflowed;
  }

  /** Returns the record of a file, or {@link TrackedFile#UNKNOWN}. */
  TrackedFile get(Key key) {
    return decode(locate(key));
  }

  TrackedFile get(String path) {
    return get(Key.of(path));
  }

  /** Like {@link #get}, and notes that the present scan has found the file. */
  TrackedFile see(Key key) {
    Place place = locate(key);
    if (place.exists()) {
      seen.set(place.bit());
    }
    return decode(place);
  }

  /** Stores a record. Returns false if the table is full and cannot grow. */
  @CanIgnoreReturnValue
  boolean put(Key key, TrackedFile record) {
    Place place = locate(key);
    if (place.exists()) {
      tally.remove(decode(place));
    } else {
      place = new Place(place.number, place.page, findFree(place.page));
      if (!place.exists()) {
        boolean stored = grow() && put(key, record);
        overflowed |= !stored;
        return stored;
      }
      count++;
    }
    write(place, encode(key.bytes(), record));
    tally.add(record);
    handled.set(place.bit(), record.is(TrackedFile.Mark.HANDLED));
    seen.set(place.bit(), record.isQueued());
    return true;
  }

  /** Stores the record of a file that the caller puts into the queue of a stage. */
  @CanIgnoreReturnValue
  boolean queue(String path, TrackedFile record, TrackedFile.Stage stage) {
    return put(Key.of(path), record.withStage(stage).with(TrackedFile.Mark.HANDLED, true));
  }

  void remove(Key key) {
    Place place = locate(key);
    if (place.exists()) {
      tally.remove(decode(place));
      write(place, FREE_SLOT);
      seen.clear(place.bit());
      count--;
    }
  }

  /**
   * Visits all records. The action may change or remove those that it has got, but must add none.
   */
  void forEach(BiConsumer<Key, TrackedFile> action) {
    forEachPlace(new BitSet(), place -> action.accept(place.key(), decode(place)));
  }

  void beginScan() {
    seen.clear();
  }

  /** Like {@link #forEach}, for the files that have not been seen since {@link #beginScan}. */
  void forEachUnseen(BiConsumer<Key, TrackedFile> action) {
    if (seen.cardinality() < count) {
      forEachPlace(seen, place -> action.accept(place.key(), decode(place)));
    }
  }

  /** Durably changes or removes each record, and takes all out of their queues. */
  void reset(BiFunction<Key, TrackedFile, Optional<TrackedFile>> change) {
    count = 0;
    tally = new FileTally();
    handled.clear();
    growthFailed = false;
    overflowed = false;
    forEachPlace(
        new BitSet(),
        place -> {
          byte[] key = place.key().bytes();
          TrackedFile old = decode(place);
          // A power cut can leave two slots with one key.
          boolean isFirst = find(place.page, key) == place.slot;
          Optional<TrackedFile> kept = isFirst ? change.apply(place.key(), old) : Optional.empty();
          if (!kept.equals(Optional.of(old))) {
            write(place, kept.map(record -> encode(key, record)).orElse(FREE_SLOT));
          }
          kept.ifPresent(tally::add);
          count += kept.isPresent() ? 1 : 0;
        });
    sync();
  }

  private void forEachPlace(BitSet skipped, Consumer<Place> action) {
    for (int number = 0; number < pages; number++) {
      byte[] page = readPage(number);
      for (int slot = 0; slot < PAGE_BYTES; slot += SLOT_BYTES) {
        if (!skipped.get(bitOf(number, slot)) && isUsed(page, slot)) {
          action.accept(new Place(number, page, slot));
        }
      }
    }
  }

  private Place locate(Key key) {
    byte[] bytes = key.bytes();
    int number = pageOf(bytes, 0, pages);
    byte[] page = readPage(number);
    return new Place(number, page, find(page, bytes));
  }

  private static int bitOf(int number, int slot) {
    return (number * PAGE_BYTES + slot) / SLOT_BYTES;
  }

  private TrackedFile decode(Place place) {
    return place.exists()
        ? SlotFormat.read(ByteBuffer.wrap(place.page).position(place.slot + KEY_BYTES))
            .with(TrackedFile.Mark.HANDLED, handled.get(place.bit()))
        : TrackedFile.UNKNOWN;
  }

  private static Bytes encode(byte[] key, TrackedFile record) {
    ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES).put(key);
    SlotFormat.write(record, bytes);
    bytes.putInt(CHECKSUM_OFFSET, Crc.of(bytes.array(), 0, CHECKSUM_OFFSET));
    return Bytes.copyOf(bytes.array());
  }

  private boolean grow() {
    if (growthFailed || pages >= PAGES_MAX) {
      return false;
    }
    try {
      growthFailed = !writeDoubled();
      if (growthFailed) {
        tree.delete(DRAFT);
        return false;
      }
      tree.rename(DRAFT, FILE);
      tree.syncFolder("");
      file.close();
      file = tree.openToWrite(FILE, FileTree.PRIVATE);
      pages *= 2;
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Writes a temporary table in which each page is split in two. Returns false if the write fails.
   */
  private boolean writeDoubled() {
    BitSet movedHandled = new BitSet();
    BitSet movedSeen = new BitSet();
    try (FileTree.Handle draft = tree.openToWrite(DRAFT, FileTree.PRIVATE)) {
      for (int number = 0; number < pages; number++) {
        byte[] page = readPage(number);
        byte[] halves = new byte[2 * PAGE_BYTES];
        for (int slot = 0; slot < PAGE_BYTES; slot += SLOT_BYTES) {
          int half = pageOf(page, slot, 2 * pages) % 2;
          System.arraycopy(page, slot, halves, half * PAGE_BYTES + slot, SLOT_BYTES);
          int moved = bitOf(2 * number + half, slot);
          movedHandled.set(moved, handled.get(bitOf(number, slot)));
          movedSeen.set(moved, seen.get(bitOf(number, slot)));
        }
        draft.write((long) number * halves.length, Bytes.copyOf(halves));
      }
      draft.sync();
      handled = movedHandled;
      seen = movedSeen;
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static int pageOf(byte[] bytes, int keyOffset, int pageCount) {
    return (int)
        ((Integer.toUnsignedLong(ByteBuffer.wrap(bytes).getInt(keyOffset)) * pageCount)
            >>> Integer.SIZE);
  }

  /** Returns the offset of the slot with this key, or -1. */
  private static int find(byte[] page, byte[] key) {
    for (int slot = 0; slot < PAGE_BYTES; slot += SLOT_BYTES) {
      if (Arrays.equals(page, slot, slot + KEY_BYTES, key, 0, KEY_BYTES) && isUsed(page, slot)) {
        return slot;
      }
    }
    return -1;
  }

  private static int findFree(byte[] page) {
    for (int slot = 0; slot < PAGE_BYTES; slot += SLOT_BYTES) {
      if (!isUsed(page, slot)) {
        return slot;
      }
    }
    return -1;
  }

  private static boolean isUsed(byte[] page, int slot) {
    return ByteBuffer.wrap(page).getInt(slot + CHECKSUM_OFFSET)
        == Crc.of(page, slot, slot + CHECKSUM_OFFSET);
  }

  private byte[] readPage(int number) {
    try {
      return file.read((long) number * PAGE_BYTES, PAGE_BYTES).toArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(Place place, Bytes bytes) {
    if (bytes.equals(Bytes.copyOf(place.page, place.slot, place.slot + SLOT_BYTES))) {
      return;
    }
    try {
      unsynced = true;
      file.write((long) place.number * PAGE_BYTES + place.slot, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void sync() {
    try {
      if (unsynced) {
        file.sync();
        unsynced = false;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
