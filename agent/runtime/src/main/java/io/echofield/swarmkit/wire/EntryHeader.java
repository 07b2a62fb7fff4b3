package io.echofield.swarmkit.wire;

import com.google.protobuf.CodedOutputStream;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Entry;

/**
 * The first three fields of an entry's canonical bytes: author, epoch and seq, always present, in
 * this order and minimally encoded.
 *
 * <p>15 to 19 bytes. A DELTA carries only the bytes after the header, because its reader can
 * recreate the header.
 *
 * @param bytes length of the header
 */
record EntryHeader(LogId log, long seq, int bytes) {
  static final int BYTES_MIN = 15;
  static final int BYTES_MAX = 19;

  private static final byte AUTHOR_TAG = 0x0a;
  private static final byte EPOCH_TAG = 0x15;
  private static final byte SEQ_TAG = 0x18;
  private static final int EPOCH_OFFSET = 2 + Author.BYTES;
  private static final int SEQ_OFFSET = EPOCH_OFFSET + 5;
  private static final int SEQ_VARINT_BYTES_MAX = 5;

  /** Returns the header of the entry at this position in a log. */
  static Bytes write(LogId log, long seq) {
    if (seq < 1 || seq > Entry.SEQ_MAX) {
      throw new IllegalArgumentException(
          "seq must be 1 to " + Entry.SEQ_MAX + " but was " + Long.toUnsignedString(seq));
    }
    byte[] out = new byte[bytes(seq)];
    out[0] = AUTHOR_TAG;
    out[1] = Author.BYTES;
    log.author().bytes().copyTo(out, 2);
    out[EPOCH_OFFSET] = EPOCH_TAG;
    for (int i = 0; i < 4; i++) {
      out[EPOCH_OFFSET + 1 + i] = (byte) (log.epoch() >>> (8 * i));
    }
    out[SEQ_OFFSET] = SEQ_TAG;
    long left = seq;
    for (int i = SEQ_OFFSET + 1; i < out.length; i++) {
      out[i] = (byte) (i == out.length - 1 ? left : left | 0x80);
      left >>>= 7;
    }
    return Bytes.copyOf(out);
  }

  /** Reads the header at the beginning of canonical bytes. */
  static EntryHeader read(byte[] canonical) throws InvalidBytes {
    boolean wellFormed =
        canonical.length >= BYTES_MIN
            && canonical[0] == AUTHOR_TAG
            && canonical[1] == Author.BYTES
            && canonical[EPOCH_OFFSET] == EPOCH_TAG
            && canonical[SEQ_OFFSET] == SEQ_TAG;
    Limits.require(wellFormed, "header malformed");
    Author author = new Author(Bytes.copyOf(canonical, 2, EPOCH_OFFSET));
    int epoch = 0;
    for (int i = 3; i >= 0; i--) {
      epoch = (epoch << 8) | (canonical[EPOCH_OFFSET + 1 + i] & 0xff);
    }
    return seq(canonical, new LogId(author, epoch));
  }

  /** Returns a bit mask of the header's field numbers, which must not occur again after it. */
  static long fieldMask() {
    return StrictSyntax.bit(1) | StrictSyntax.bit(2) | StrictSyntax.bit(3);
  }

  /** Returns the canonical bytes of an entry without its header. */
  static Bytes withoutHeader(Entry entry) {
    return entry.canonical().slice(bytes(entry.seq()), entry.canonical().size());
  }

  /** Returns the length of the header at this seq. */
  static int bytes(long seq) {
    return SEQ_OFFSET + 1 + CodedOutputStream.computeUInt64SizeNoTag(seq);
  }

  private static EntryHeader seq(byte[] canonical, LogId log) throws InvalidBytes {
    long seq = 0;
    for (int i = 0; i < SEQ_VARINT_BYTES_MAX && SEQ_OFFSET + 1 + i < canonical.length; i++) {
      byte next = canonical[SEQ_OFFSET + 1 + i];
      seq |= (long) (next & 0x7f) << (7 * i);
      if (next >= 0) {
        Limits.require(next != 0 && seq <= Entry.SEQ_MAX, "seq out of range");
        return new EntryHeader(log, seq, SEQ_OFFSET + 2 + i);
      }
    }
    throw new InvalidBytes("seq out of range");
  }
}
