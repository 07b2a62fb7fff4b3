package io.echofield.swarmkit.store;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Computes CRC-32C. */
public final class Crc {
  private Crc() {}

  public static int of(byte[] bytes, int from, int to) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, to - from);
    return (int) crc.getValue();
  }

  /** Returns the checksum of a number, as eight big-endian bytes, followed by part of an array. */
  public static int of(long number, byte[] bytes, int from, int to) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, number));
    crc.update(bytes, from, to - from);
    return (int) crc.getValue();
  }
}
