package io.echofield.swarmkit.core.id;

import java.nio.ByteBuffer;

/** Identifies the log of one author in one epoch. An epoch is 32 random bits. */
public record LogId(Author author, int epoch) implements Comparable<LogId> {
  /** Length of a {@link #key} in bytes. */
  public static final int KEY_BYTES = Author.BYTES + Integer.BYTES;

  /** Returns author and epoch, big-endian. Logs are ordered by these bytes. */
  public Bytes key() {
    return Bytes.copyOf(
        ByteBuffer.allocate(KEY_BYTES).put(author.bytes().toArray()).putInt(epoch).array());
  }

  /** Returns the log whose key these bytes begin with. */
  public static LogId ofKey(Bytes bytes) {
    return new LogId(new Author(bytes.slice(0, Author.BYTES)), bytes.intAt(Author.BYTES));
  }

  @Override
  public int compareTo(LogId other) {
    int byAuthor = author.compareTo(other.author);
    return byAuthor != 0 ? byAuthor : Integer.compareUnsigned(epoch, other.epoch);
  }

  @Override
  public String toString() {
    return author + "/" + Integer.toHexString(epoch);
  }
}
