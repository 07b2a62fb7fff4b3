package io.echofield.swarmkit.store.mapdb.disk;

import java.io.IOException;

/** An open file. Not thread-safe; an interrupt neither closes it nor fails a call. */
public interface DiskFile extends AutoCloseable {
  long length() throws IOException;

  /** Truncates the file, or extends it with zeros that take no space yet. */
  void setLength(long bytes) throws IOException;

  /**
   * Reads bytes at a position into part of an array.
   *
   * @throws java.io.EOFException if the file ends too early
   */
  void read(long position, byte[] to, int offset, int bytes) throws IOException;

  /** Writes part of an array at a position. If this fails, some of it may have been written. */
  void write(long position, byte[] from, int offset, int bytes) throws IOException;

  /** Makes content and length durable. */
  void force() throws IOException;

  @Override
  void close() throws IOException;
}
