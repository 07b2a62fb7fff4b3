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
  private static final int FRESH_MAX = 16;

  private final SortedMap<TaskKey, Bytes> fresh = new TreeMap<>();
  private byte[] merged;

  CanonicalTasks(byte[] all) {
    this.merged = all;
  }

  /** A position among the tasks of one part. */
  private static final class Cursor {
    private final byte[] bytes;
    private final ByteBuffer all;
    private int at;
    private long key;

    Cursor(byte[] bytes) {
      this.bytes = bytes;
      this.all = ByteBuffer.wrap(bytes);
    }

    /** Goes to a position; returns whether a task begins there. */
    boolean moveTo(int position) {
      at = position;
      key = at < all.limit() ? key(all, at) : 0;
      return at < all.limit();
    }
  }

  /**
   * Returns the hash of a bucket whose tasks are spread over these parts: SHA-256 over all of them
   * in the order of keys, or 32 zero bytes if there is none.
   */
  static Bytes hash(List<CanonicalTasks> parts) {
    // Signed comparison is safe, because all keys in a bucket have the same sign.
    PriorityQueue<Cursor> cursors = new PriorityQueue<>(Comparator.comparingLong(one -> one.key));
    for (CanonicalTasks part : parts) {
      Cursor cursor = new Cursor(part.all());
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
      int end = cursors.isEmpty() ? first.all.limit() : end(first.all, first.at);
      digest.update(first.bytes, first.at, end - first.at);
      if (first.moveTo(end)) {
        cursors.add(first);
      }
    }
    return Bytes.copyOf(digest.digest());
  }

  /** Returns a copy with the tasks whose keys pass a test. */
  CanonicalTasks only(LongPredicate test) {
    ByteBuffer all = ByteBuffer.wrap(all());
    ByteArrayOutputStream some = new ByteArrayOutputStream(all.limit());
    for (int at = 0; at < all.limit(); at = end(all, at)) {
      if (test.test(key(all, at))) {
        some.write(merged, at, end(all, at) - at);
      }
    }
    return new CanonicalTasks(some.toByteArray());
  }

  /** Replaces or adds one task. */
  void put(TaskKey key, Bytes canonical) {
    fresh.put(key, canonical);
    if (fresh.size() == FRESH_MAX) {
      merge();
    }
  }

  /** Returns the approximate size, which ignores buffered changes. */
  int roughBytes() {
    return merged.length;
  }

  /** Returns all bytes; the caller must not change them. */
  byte[] all() {
    if (!fresh.isEmpty()) {
      merge();
    }
    return merged;
  }

  private void merge() {
    ByteBuffer old = ByteBuffer.wrap(merged);
    int more = fresh.values().stream().mapToInt(task -> Short.BYTES + task.size()).sum();
    ByteBuffer changed = ByteBuffer.allocate(merged.length + more);
    int at = 0;
    for (Map.Entry<TaskKey, Bytes> task : fresh.entrySet()) {
      int from = at;
      while (at < merged.length && compare(old, at, task.getKey()) < 0) {
        at = end(old, at);
      }
      changed.put(merged, from, at - from);
      changed.putShort((short) task.getValue().size()).put(task.getValue().toArray());
      if (at < merged.length && compare(old, at, task.getKey()) == 0) {
        at = end(old, at);
      }
    }
    changed.put(merged, at, merged.length - at);
    merged =
        changed.hasRemaining()
            ? Arrays.copyOf(changed.array(), changed.position())
            : changed.array();
    fresh.clear();
  }

  private static int compare(ByteBuffer all, int at, TaskKey key) {
    return Long.compareUnsigned(key(all, at), key.bytes().longAt(0));
  }

  /**
   * Returns the key of the task at an offset. The key is a prefix of the ID, with which the task's
   * bytes begin.
   */
  private static long key(ByteBuffer all, int at) {
    return all.getLong(at + Short.BYTES);
  }

  private static int end(ByteBuffer all, int at) {
    return at + Short.BYTES + Short.toUnsignedInt(all.getShort(at));
  }
}
