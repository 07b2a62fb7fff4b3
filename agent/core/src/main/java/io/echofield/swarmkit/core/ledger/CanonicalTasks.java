package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * The canonical bytes of several task states, as the ledger hash covers them: each with a two-byte
 * length prefix, in the order of task keys. Not thread-safe.
 */
final class CanonicalTasks {
  /** Number of changes buffered before a merge, which copies all bytes. */
  private static final int BUFFERED_MAX = 16;

  private final SortedMap<TaskKey, Bytes> bufferedChanges = new TreeMap<>();
  private byte[] mergedBytes;

  CanonicalTasks(byte[] buffer) {
    this.mergedBytes = buffer;
  }

  /** A cursor over the encoded tasks in a byte array. */
  private static final class Cursor {
    private final byte[] bytes;
    private final ByteBuffer buffer;
    private int offset;
    private long key;

    Cursor(byte[] bytes) {
      this.bytes = bytes;
      this.buffer = ByteBuffer.wrap(bytes);
    }

    /** Moves the cursor to a byte offset; returns whether a task starts there. */
    boolean moveTo(int position) {
      offset = position;
      key = offset < buffer.limit() ? key(buffer, offset) : 0;
      return offset < buffer.limit();
    }
  }

  /**
   * Returns the hash of a bucket whose tasks are spread over these parts: SHA-256 over all of them
   * in key order, or 32 zero bytes if there is none.
   */
  static Bytes hash(List<CanonicalTasks> parts) {
    // Signed comparison is safe, because all keys in a bucket have the same sign.
    PriorityQueue<Cursor> cursors = new PriorityQueue<>(Comparator.comparingLong(one -> one.key));
    for (CanonicalTasks part : parts) {
      Cursor cursor = new Cursor(part.toBytes());
      if (cursor.moveTo(0)) {
        cursors.add(cursor);
      }
    }
    if (cursors.isEmpty()) {
      return Bytes.copyOf(new byte[32]);
    }
    MessageDigest digest = SwarmHash.sha256();
    while (!cursors.isEmpty()) {
      Cursor first = cursors.remove();
      int end = cursors.isEmpty() ? first.buffer.limit() : end(first.buffer, first.offset);
      digest.update(first.bytes, first.offset, end - first.offset);
      if (first.moveTo(end)) {
        cursors.add(first);
      }
    }
    return Bytes.copyOf(digest.digest());
  }

  /** Returns a copy with the tasks whose keys match a predicate. */
  CanonicalTasks filter(LongPredicate test) {
    ByteBuffer buffer = ByteBuffer.wrap(toBytes());
    ByteArrayOutputStream some = new ByteArrayOutputStream(buffer.limit());
    for (int offset = 0; offset < buffer.limit(); offset = end(buffer, offset)) {
      if (test.test(key(buffer, offset))) {
        some.write(mergedBytes, offset, end(buffer, offset) - offset);
      }
    }
    return new CanonicalTasks(some.toByteArray());
  }

  /** Replaces or adds one task. */
  void put(TaskKey key, Bytes canonical) {
    bufferedChanges.put(key, canonical);
    if (bufferedChanges.size() == BUFFERED_MAX) {
      merge();
    }
  }

  /** Returns the approximate size, which ignores buffered changes. */
  int approximateBytes() {
    return mergedBytes.length;
  }

  /** Returns all bytes; the caller must not change them. */
  byte[] toBytes() {
    if (!bufferedChanges.isEmpty()) {
      merge();
    }
    return mergedBytes;
  }

  private void merge() {
    ByteBuffer old = ByteBuffer.wrap(mergedBytes);
    int more = bufferedChanges.values().stream().mapToInt(task -> Short.BYTES + task.size()).sum();
    ByteBuffer changed = ByteBuffer.allocate(mergedBytes.length + more);
    int offset = 0;
    for (Map.Entry<TaskKey, Bytes> task : bufferedChanges.entrySet()) {
      int from = offset;
      while (offset < mergedBytes.length && compare(old, offset, task.getKey()) < 0) {
        offset = end(old, offset);
      }
      changed.put(mergedBytes, from, offset - from);
      changed.putShort((short) task.getValue().size()).put(task.getValue().toArray());
      if (offset < mergedBytes.length && compare(old, offset, task.getKey()) == 0) {
        offset = end(old, offset);
      }
    }
    changed.put(mergedBytes, offset, mergedBytes.length - offset);
    mergedBytes =
        changed.hasRemaining()
            ? Arrays.copyOf(changed.array(), changed.position())
            : changed.array();
    bufferedChanges.clear();
  }

  private static int compare(ByteBuffer buffer, int offset, TaskKey key) {
    return Long.compareUnsigned(key(buffer, offset), key.bytes().longAt(0));
  }

  /**
   * Returns the key of the task at an offset. The key is a prefix of the ID, with which the task's
   * bytes begin.
   */
  private static long key(ByteBuffer buffer, int offset) {
    return buffer.getLong(offset + Short.BYTES);
  }

  private static int end(ByteBuffer buffer, int offset) {
    return offset + Short.BYTES + Short.toUnsignedInt(buffer.getShort(offset));
  }
}
