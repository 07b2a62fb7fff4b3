package io.echofield.swarmkit.store.mapdb.cell;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.store.mapdb.checksum.Crc;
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
  private static final int ARRIVAL_AT = 4;
  private static final int LENGTH_AT = 10;
  private static final int PROVEN_AT = 12;
  private static final int CANONICAL_AT = 13;

  /** The bytes with which every canonical entry starts: the tag and length of its author field. */
  private static final byte[] BEGINNING = {0x0a, 0x06};

  private EntryValue() {}

  public static byte[] encode(StoredEntry stored) {
    Bytes canonical = stored.entry().canonical();
    byte[] value = new byte[CANONICAL_AT + canonical.size()];
    CellKeys.putNumber(value, ARRIVAL_AT, stored.arrival());
    ByteBuffer.wrap(value).putShort(LENGTH_AT, (short) canonical.size());
    value[PROVEN_AT] = (byte) (stored.signatureValid() ? 1 : 0);
    canonical.copyTo(value, CANONICAL_AT);
    ByteBuffer.wrap(value).putInt(0, Crc.of(value, ARRIVAL_AT, value.length));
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
    if (lengthAt(value, 0) != value.length || CellKeys.number(value, ARRIVAL_AT) != arrival) {
      throw new IOException(what + " is damaged");
    }
    Entry entry =
        Decoding.orThrow(
            codec.decode(Bytes.copyOf(value, CANONICAL_AT, value.length)),
            reason -> new IOException(what + " cannot be read"));
    return new StoredEntry(entry, arrival, value[PROVEN_AT] == 1);
  }

  /** Passes on every undamaged entry found in the bytes; returns their number. */
  public static int salvage(
      byte[] bytes, int length, EntryCodec codec, Consumer<StoredEntry> found) {
    int count = 0;
    for (int at = 0; at + CANONICAL_AT + BEGINNING.length <= length; at++) {
      if (bytes[at + CANONICAL_AT] == BEGINNING[0]
          && bytes[at + CANONICAL_AT + 1] == BEGINNING[1]) {
        int size = lengthAt(bytes, at);
        if (size > 0 && at + size <= length) {
          byte[] value = Arrays.copyOfRange(bytes, at, at + size);
          try {
            found.accept(decode(CellKeys.number(value, ARRIVAL_AT), value, codec));
            count++;
          } catch (IOException e) {
            continue; // These bytes only resembled an entry.
          }
          at += size - 1;
        }
      }
    }
    return count;
  }

  /** Returns the length of an undamaged value at a position, -1 if there is none. */
  private static int lengthAt(byte[] bytes, int at) {
    if (bytes.length - at < CANONICAL_AT) {
      return -1;
    }
    ByteBuffer value = ByteBuffer.wrap(bytes);
    int length = CANONICAL_AT + (value.getShort(at + LENGTH_AT) & 0xffff);
    boolean whole =
        length > CANONICAL_AT
            && length <= CANONICAL_AT + Entry.BYTES_MAX
            && length <= bytes.length - at
            && value.getInt(at) == Crc.of(bytes, at + ARRIVAL_AT, at + length);
    return whole ? length : -1;
  }
}
