package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * An append-only file of hints in an inbox. Any hint may be missing, stale or cut short, so errors
 * of this file stop no piece. Not thread-safe.
 *
 * <p>A record is a key of 16 hexadecimal digits and a text, between zero bytes. A full file
 * replaces {@code NAME.old}, whose hints are dropped.
 */
final class HintLog {
  private static final int KEY_DIGITS = 16;
  private static final int RECORD_BYTES_MAX = 2 * TreePaths.BYTES_MAX;
  private static final int CHUNK_BYTES = 64 * 1_024;

  private final FileTree tree;
  private final String path;
  private final String oldPath;

  record Entry(long key, String text) {}

  HintLog(FileTree tree, String path) {
    this.tree = tree;
    this.path = path;
    this.oldPath = path + ".old";
  }

  static long keyOf(String text) {
    return Bytes.copyOf(SwarmHash.sha256().digest(text.getBytes(StandardCharsets.UTF_8))).longAt(0);
  }

  /** Durably adds hints, in a new file if the present one has reached {@code fullBytes}. */
  void append(Collection<Entry> entries, long fullBytes) {
    if (entries.isEmpty()) {
      return;
    }
    StringBuilder records = new StringBuilder("\0");
    for (Entry entry : entries) {
      records.append(HexFormat.of().toHexDigits(entry.key())).append(entry.text()).append('\0');
    }
    try {
      if (size() >= fullBytes) {
        tree.rename(path, oldPath);
      }
      try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
        long end = file.size();
        file.write(end, Bytes.copyOf(records.toString().getBytes(StandardCharsets.UTF_8)));
        file.sync();
        if (end == 0) {
          tree.syncFolder(TreePaths.parent(path));
        }
      }
    } catch (IOException e) {
      // Without these hints, a file may travel or be stored once more.
    }
  }

  long size() throws IOException {
    return tree.stat(path).map(FileTree.Stat::size).orElse(0L);
  }

  void clear() throws IOException {
    tree.delete(oldPath);
    tree.delete(path);
  }

  /** Visits the hints with the wanted keys, oldest first. */
  void read(LongPredicate wanted, Consumer<Entry> visitor) {
    for (String generation : List.of(oldPath, path)) {
      try (FileTree.Handle file = tree.openToRead(generation)) {
        scan(file, wanted, visitor);
      } catch (IOException e) {
        // An unreadable file is as good as a missing one.
      }
    }
  }

  private static void scan(FileTree.Handle file, LongPredicate wanted, Consumer<Entry> visitor)
      throws IOException {
    byte[] record = new byte[RECORD_BYTES_MAX];
    int length = 0;
    long size = file.size();
    for (long at = 0; at < size; at += CHUNK_BYTES) {
      for (byte next : file.read(at, (int) Math.min(CHUNK_BYTES, size - at)).toArray()) {
        if (next == 0) {
          parse(record, length, wanted).ifPresent(visitor);
          length = 0;
        } else if (length < record.length) {
          record[length++] = next;
        }
      }
    }
  }

  private static Optional<Entry> parse(byte[] record, int length, LongPredicate wanted) {
    long key = 0;
    for (int i = 0; i < KEY_DIGITS; i++) {
      if (length <= KEY_DIGITS || !HexFormat.isHexDigit(record[i])) {
        return Optional.empty();
      }
      key = (key << 4) | HexFormat.fromHexDigit(record[i]);
    }
    return wanted.test(key)
        ? Optional.of(
            new Entry(
                key, new String(record, KEY_DIGITS, length - KEY_DIGITS, StandardCharsets.UTF_8)))
        : Optional.empty();
  }
}
