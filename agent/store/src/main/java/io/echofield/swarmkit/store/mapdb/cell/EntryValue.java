package io.echofield.swarmkit.store.mapdb.cell;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.store.Crc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * The value of an entry's cell. It describes itself, so an entry can be salvaged from a damaged
 * file: CRC-32C of the rest (4 bytes), arrival (6), length of the entry (2), 1 if its signature is
 * verified (1), canonical bytes.
 */
public final class EntryValue {
  private static final int ARRIVAL_OFFSET = 4;
  private static final int LENGTH_OFFSET = 10;
  private static final int VERIFIED_OFFSET = 12;
  private static final int CANONICAL_OFFSET = 13;

  /** The bytes with which every canonical entry starts: the tag and length of its author field. */
  private static final byte[] ENTRY_PREFIX = {0x0a, 0x06};

  private EntryValue() {}

  public static byte[] encode(StoredEntry stored) {
    Bytes canonical = stored.entry().canonical();
    byte[] value = new byte[CANONICAL_OFFSET + canonical.size()];
    CellKeys.writeUint48(value, ARRIVAL_OFFSET, stored.arrival());
    ByteBuffer.wrap(value).putShort(LENGTH_OFFSET, (short) canonical.size());
    value[VERIFIED_OFFSET] = (byte) (stored.signatureValid() ? 1 : 0);
    canonical.copyTo(value, CANONICAL_OFFSET);
    ByteBuffer.wrap(value).putInt(0, Crc.of(value, ARRIVAL_OFFSET, value.length));
    return value;
  }

  /**
   * Decodes an entry.
   *
   * @throws IOException if the bytes are damaged or belong to another arrival
   */
  public static StoredEntry decode(long arrival, byte[] value, EntryCodec codec)
      throws IOException {
    String what = "the entry with arrival number " + arrival;
    if (lengthAt(value, 0) != value.length
        || CellKeys.readUint48(value, ARRIVAL_OFFSET) != arrival) {
      throw new IOException(what + " is damaged");
    }
    Entry entry =
        Decoding.orThrow(
            codec.decode(Bytes.copyOf(value, CANONICAL_OFFSET, value.length)),
            reason -> new IOException(what + " cannot be read"));
    return new StoredEntry(entry, arrival, value[VERIFIED_OFFSET] == 1);
  }

  /**
   * Passes every intact entry found in the bytes to the consumer; returns the number of entries.
   */
  public static int salvage(
      byte[] bytes, int length, EntryCodec codec, Consumer<StoredEntry> consumer) {
    int count = 0;
    for (int offset = 0; offset + CANONICAL_OFFSET + ENTRY_PREFIX.length <= length; offset++) {
      if (bytes[offset + CANONICAL_OFFSET] == ENTRY_PREFIX[0]
          && bytes[offset + CANONICAL_OFFSET + 1] == ENTRY_PREFIX[1]) {
        int size = lengthAt(bytes, offset);
        if (size > 0 && offset + size <= length) {
          byte[] value = Arrays.copyOfRange(bytes, offset, offset + size);
          try {
            consumer.accept(decode(CellKeys.readUint48(value, ARRIVAL_OFFSET), value, codec));
            count++;
          } catch (IOException e) {
            continue; // These bytes only resembled an entry.
          }
          offset += size - 1;
        }
      }
    }
    return count;
  }

  /** Returns the length of an undamaged value at a position, -1 if there is none. */
  private static int lengthAt(byte[] bytes, int offset) {
    if (bytes.length - offset < CANONICAL_OFFSET) {
      return -1;
    }
    ByteBuffer value = ByteBuffer.wrap(bytes);
    int length = CANONICAL_OFFSET + (value.getShort(offset + LENGTH_OFFSET) & 0xffff);
    boolean intact =
        length > CANONICAL_OFFSET
            && length <= CANONICAL_OFFSET + Entry.BYTES_MAX
            && length <= bytes.length - offset
            && value.getInt(offset) == Crc.of(bytes, offset + ARRIVAL_OFFSET, offset + length);
    return intact ? length : -1;
  }
}
