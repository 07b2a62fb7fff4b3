package io.echofield.swarmkit.feature.collect.files.station;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.store.Crc;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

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
  private final MessageDigest digest = SwarmHash.sha256();
  private FileTree.Handle file;
  private int pages;
  private long count;
  private boolean growthFailed;

  /** Opens the table. {@link #count} is known after the first {@link #retain}. */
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

  /** Returns the record of a file, or {@link TrackedFile#UNKNOWN}. */
  TrackedFile get(String path) {
    byte[] key = key(path);
    byte[] page = readPage(pageOf(key, 0, pages));
    int slot = find(page, key);
    return slot < 0 ? TrackedFile.UNKNOWN : decode(page, slot);
  }

  /** Stores a record. Returns false if the table is full and cannot grow. */
  boolean put(String path, TrackedFile record) {
    byte[] key = key(path);
    int number = pageOf(key, 0, pages);
    byte[] page = readPage(number);
    int slot = find(page, key);
    if (slot < 0) {
      slot = findFree(page);
      if (slot < 0) {
        return grow() && put(path, record);
      }
      count++;
    }
    writeSlot(number, slot, encode(key, record));
    return true;
  }

  private static Bytes encode(byte[] key, TrackedFile record) {
    ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES).put(key);
    record.writeTo(bytes);
    bytes.putInt(CHECKSUM_OFFSET, Crc.of(bytes.array(), 0, CHECKSUM_OFFSET));
    return Bytes.copyOf(bytes.array());
  }

  void remove(String path) {
    byte[] key = key(path);
    int number = pageOf(key, 0, pages);
    int slot = find(readPage(number), key);
    if (slot >= 0) {
      writeSlot(number, slot, FREE_SLOT);
      count--;
    }
  }

  /** Changes all records that match. They are durable after {@link #sync}. */
  void update(Predicate<TrackedFile> matches, UnaryOperator<TrackedFile> change) {
    for (int number = 0; number < pages; number++) {
      byte[] page = readPage(number);
      for (int slot = 0; slot < PAGE_BYTES; slot += SLOT_BYTES) {
        if (isUsed(page, slot) && matches.test(decode(page, slot))) {
          byte[] key = Arrays.copyOfRange(page, slot, slot + KEY_BYTES);
          writeSlot(number, slot, encode(key, change.apply(decode(page, slot))));
        }
      }
    }
  }

  /** Durably removes all records that do not match. */
  void retain(Predicate<TrackedFile> wanted) {
    count = 0;
    for (int number = 0; number < pages; number++) {
      byte[] page = readPage(number);
      for (int slot = 0; slot < PAGE_BYTES; slot += SLOT_BYTES) {
        if (!isUsed(page, slot)) {
          continue;
        }
        // A power cut can leave two slots with one key.
        boolean isFirst = find(page, Arrays.copyOfRange(page, slot, slot + KEY_BYTES)) == slot;
        if (isFirst && wanted.test(decode(page, slot))) {
          count++;
        } else {
          writeSlot(number, slot, FREE_SLOT);
        }
      }
    }
    sync();
  }

  /** Lets the table try again to grow after a failure. */
  void retryGrowth() {
    growthFailed = false;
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
    try (FileTree.Handle draft = tree.openToWrite(DRAFT, FileTree.PRIVATE)) {
      for (int number = 0; number < pages; number++) {
        byte[] page = readPage(number);
        byte[] halves = new byte[2 * PAGE_BYTES];
        for (int slot = 0; slot < PAGE_BYTES; slot += SLOT_BYTES) {
          int half = pageOf(page, slot, 2 * pages) % 2;
          System.arraycopy(page, slot, halves, half * PAGE_BYTES + slot, SLOT_BYTES);
        }
        draft.write((long) number * halves.length, Bytes.copyOf(halves));
      }
      draft.sync();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private byte[] key(String path) {
    return Arrays.copyOf(digest.digest(path.getBytes(UTF_8)), KEY_BYTES);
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

  private static TrackedFile decode(byte[] page, int slot) {
    return TrackedFile.readFrom(ByteBuffer.wrap(page).position(slot + KEY_BYTES));
  }

  private byte[] readPage(int number) {
    try {
      return file.read((long) number * PAGE_BYTES, PAGE_BYTES).toArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void writeSlot(int number, int slot, Bytes bytes) {
    try {
      file.write((long) number * PAGE_BYTES + slot, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void sync() {
    try {
      file.sync();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
