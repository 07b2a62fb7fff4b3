package io.echofield.swarmkit.store.mapdb.journal;

import io.echofield.swarmkit.store.Crc;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.mapdb.checksum.FlippedBit;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

/**
 * The format of a journal segment, with big-endian numbers.
 *
 * <p>The header: magic (4 bytes), first batch number (8), last arrival number before it (8),
 * CRC-32C of all three (4). Then records: payload length (4, at least 1), CRC-32C of the rest (4),
 * batch number (8), payload. Then zeros, as far as space was allocated.
 */
final class SegmentFormat {
  static final int HEADER_BYTES = 24;
  static final int RECORD_HEADER_BYTES = 16;

  /** Largest payload of one batch in bytes; the caller must not exceed it. */
  static final int PAYLOAD_BYTES_MAX = NodeStore.BATCH_BYTES_MAX;

  private static final int MAGIC = 0x45464a32; // "EFJ2" in ASCII
  private static final int ARRIVAL_OFFSET = 12;
  private static final int HEADER_CRC_OFFSET = 20;
  private static final int CRC_OFFSET = 4;
  private static final int BATCH_OFFSET = 8;

  private SegmentFormat() {}

  static byte[] header(long firstBatch, long arrivalsBefore) {
    byte[] header = new byte[HEADER_BYTES];
    ByteBuffer.wrap(header).putInt(MAGIC).putLong(firstBatch).putLong(arrivalsBefore);
    ByteBuffer.wrap(header).putInt(HEADER_CRC_OFFSET, Crc.of(header, 0, HEADER_CRC_OFFSET));
    return header;
  }

  static boolean isHeader(byte[] segment, long firstBatch) {
    if (segment.length < HEADER_BYTES) {
      return false;
    }
    ByteBuffer header = ByteBuffer.wrap(segment);
    return header.getInt(0) == MAGIC
        && header.getLong(4) == firstBatch
        && header.getInt(HEADER_CRC_OFFSET) == Crc.of(segment, 0, HEADER_CRC_OFFSET);
  }

  /** Returns the last arrival number before a segment, from a valid header. */
  static long arrivalsBefore(byte[] header) {
    return ByteBuffer.wrap(header).getLong(ARRIVAL_OFFSET);
  }

  static byte[] record(long batch, byte[] payload) {
    byte[] record = new byte[RECORD_HEADER_BYTES + payload.length];
    ByteBuffer.wrap(record)
        .putInt(payload.length)
        .putInt(0)
        .putLong(batch)
        .put(payload)
        .putInt(CRC_OFFSET, crc(record, 0, payload.length));
    return record;
  }

  /**
   * Returns the payload length of the complete, undamaged record of this batch at this position, or
   * -1.
   */
  static int payloadBytes(byte[] segment, int offset, long batch) {
    int space = segment.length - offset - RECORD_HEADER_BYTES;
    if (space < 1) {
      return -1;
    }
    ByteBuffer record = ByteBuffer.wrap(segment);
    int bytes = record.getInt(offset);
    boolean intact =
        bytes >= 1
            && bytes <= space
            && record.getLong(offset + BATCH_OFFSET) == batch
            && record.getInt(offset + CRC_OFFSET) == crc(segment, offset, bytes);
    return intact ? bytes : -1;
  }

  /**
   * Corrects a single flipped bit in the header.
   *
   * @return the position of the changed byte; -1 if one bit does not explain the damage, and then
   *     the array has not changed
   */
  static int correctHeader(byte[] segment, long firstBatch) {
    int bits = segment.length < HEADER_BYTES ? 0 : HEADER_BYTES * 8;
    return FlippedBit.correct(segment, 0, bits, () -> isHeader(segment, firstBatch));
  }

  /**
   * Corrects a single flipped bit in a record.
   *
   * @return the position of the changed byte; -1 if one bit does not explain the damage, and then
   *     the array has not changed
   */
  static int correctRecord(byte[] segment, int offset, long batch) {
    if (segment.length - offset - RECORD_HEADER_BYTES < 1) {
      return -1;
    }
    // Try flipping each bit of the length and checksum fields. They are short, and with a wrong
    // length the checksum cannot locate the error.
    BooleanSupplier intact = () -> payloadBytes(segment, offset, batch) > 0;
    long batchBit = 8L * (offset + BATCH_OFFSET);
    int correctedOffset = FlippedBit.correct(segment, 8L * offset, batchBit, intact);
    if (correctedOffset >= 0) {
      return correctedOffset;
    }
    ByteBuffer record = ByteBuffer.wrap(segment);
    int bytes = record.getInt(offset);
    if (bytes < 1 || bytes > segment.length - offset - RECORD_HEADER_BYTES) {
      return -1;
    }
    int pattern = record.getInt(offset + CRC_OFFSET) ^ crc(segment, offset, bytes);
    // The checksum covers the length as eight bytes, but the file stores four.
    long bit = FlippedBit.find(pattern, Long.BYTES + Long.BYTES + bytes) - Long.SIZE;
    return bit < 0 ? -1 : FlippedBit.correct(segment, batchBit + bit, batchBit + bit + 1, intact);
  }

  /**
   * Returns the highest batch number, at least {@code fromBatch}, of the intact records after a
   * position; 0 if there is none.
   */
  static long laterBatch(byte[] segment, int from, long fromBatch) {
    long later = 0;
    for (int offset = nextRecord(segment, from, fromBatch);
        offset >= 0;
        offset = nextRecord(segment, offset + 1, fromBatch)) {
      later = Math.max(later, batchAt(segment, offset));
    }
    return later;
  }

  /**
   * Returns the position of the next intact record whose batch number is at least {@code
   * fromBatch}; -1 if there is none.
   */
  static int nextRecord(byte[] segment, int from, long fromBatch) {
    // A segment cannot hold more batches than this.
    long lastBatch = fromBatch + segment.length / RECORD_HEADER_BYTES;
    ByteBuffer bytes = ByteBuffer.wrap(segment);
    for (int offset = from; offset + RECORD_HEADER_BYTES < segment.length; offset++) {
      long batch = bytes.getLong(offset + BATCH_OFFSET);
      if (batch >= fromBatch && batch <= lastBatch && payloadBytes(segment, offset, batch) > 0) {
        return offset;
      }
    }
    return -1;
  }

  static long batchAt(byte[] segment, int offset) {
    return ByteBuffer.wrap(segment).getLong(offset + BATCH_OFFSET);
  }

  private static int crc(byte[] segment, int offset, int payloadBytes) {
    // The checksum covers the length, or a flipped length could lead to another valid record.
    return Crc.of(
        payloadBytes, segment, offset + BATCH_OFFSET, offset + RECORD_HEADER_BYTES + payloadBytes);
  }
}
