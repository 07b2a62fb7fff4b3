package io.echofield.swarmkit.core.id;

import java.nio.ByteBuffer;

/**
 * The first 8 bytes of a task ID. Entries refer to a task by its key, and the ledger indexes it.
 *
 * <p>If two tasks have the same key, both are shown and neither is executed.
 */
public record TaskKey(Bytes bytes) implements Comparable<TaskKey> {
  public static final int BYTES = 8;

  /** The key of {@link TaskId#ROSTER}; no task has it. */
  public static final TaskKey ROSTER = new TaskKey(Bytes.copyOf(new byte[BYTES]));

  public TaskKey {
    bytes.requireSize(BYTES, "task key");
  }

  /** Returns the key of the task that an entry with this ID creates. */
  public static TaskKey of(EntryId create) {
    return new TaskKey(create.bytes().slice(0, BYTES));
  }

  /** Returns the key with the big-endian bytes of a number. */
  public static TaskKey of(long number) {
    return new TaskKey(Bytes.copyOf(ByteBuffer.allocate(BYTES).putLong(number).array()));
  }

  /** Returns the short form for users: the first 8 hex digits. */
  public String brief() {
    return toString().substring(0, 8);
  }

  /** Uses four bytes of the key, which is part of a hash already. */
  @Override
  public int hashCode() {
    return bytes.intAt(0);
  }

  @Override
  public int compareTo(TaskKey other) {
    return bytes.compareTo(other.bytes);
  }

  @Override
  public String toString() {
    return bytes.hex();
  }
}
