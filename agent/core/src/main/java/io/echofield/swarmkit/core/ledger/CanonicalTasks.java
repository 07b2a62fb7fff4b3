package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The canonical bytes of several task states, as the ledger hash covers them: each after its length
 * in two bytes, in the order of task keys. One thread.
 */
final class CanonicalTasks {
  /** Changes that are collected, because each merge copies all bytes. */
  private static final int FRESH_MAX = 16;

  private final SortedMap<TaskKey, Bytes> fresh = new TreeMap<>();
  private byte[] merged;

  CanonicalTasks(byte[] all) {
    this.merged = all;
  }

  static void append(ByteArrayOutputStream all, Bytes canonical) {
    all.write(canonical.size() >> 8);
    all.write(canonical.size());
    all.writeBytes(canonical.toArray());
  }

  /** Replaces or adds one task. */
  void put(TaskKey key, Bytes canonical) {
    fresh.put(key, canonical);
    if (fresh.size() == FRESH_MAX) {
      merge();
    }
  }

  /** Returns the size without the last few changes. */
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

  /** A task's bytes begin with its ID, and the ID with its key. */
  private static int compare(ByteBuffer all, int at, TaskKey key) {
    return Long.compareUnsigned(all.getLong(at + Short.BYTES), key.bytes().longAt(0));
  }

  private static int end(ByteBuffer all, int at) {
    return at + Short.BYTES + Short.toUnsignedInt(all.getShort(at));
  }
}
