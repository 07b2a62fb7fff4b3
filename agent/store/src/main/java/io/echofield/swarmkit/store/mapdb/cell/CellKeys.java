package io.echofield.swarmkit.store.mapdb.cell;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The keys of cells: one letter for the table, then bytes that sort in the table's order.
 *
 * <pre>
 * e arrival (6)                                         an entry
 * i first bytes of an entry's id (8)                    the arrivals of entries with such an id
 * l author (6), epoch (4), seq (4), id (4), arrival (6) an entry in its log
 * h task key (8), arrival (6)                           an entry in its task's history
 * v task key (8)                                        the arrivals of a task's live entries
 * s one letter for the kind, what it is about           state of the node
 * </pre>
 */
public final class CellKeys {
  public static final byte ENTRY = 'e';
  public static final byte ID = 'i';
  public static final byte LOG = 'l';
  public static final byte HISTORY = 'h';
  public static final byte LIVE = 'v';
  public static final byte STATE = 's';

  /** Arrival numbers have 48 bits in keys: enough for 10,000 a second for 890 years. */
  public static final long ARRIVAL_MAX = (1L << 48) - 1;

  static final int ARRIVAL_BYTES = 6;

  private static final int LOG_BYTES = 25;

  /**
   * Length of the log key prefix that determines the order of entries. Ties are ordered by arrival.
   */
  public static final int LOG_ORDER_BYTES = 19;

  private static final int HISTORY_BYTES = 15;

  private CellKeys() {}

  public static byte[] entry(long arrival) {
    byte[] key = new byte[1 + ARRIVAL_BYTES];
    key[0] = ENTRY;
    putArrival(key, arrival);
    return key;
  }

  /** Returns the ID index key for the first 8 bytes of an entry ID. */
  public static byte[] id(Bytes idPrefix) {
    byte[] key = new byte[1 + EntryId.PREFIX_BYTES];
    key[0] = ID;
    idPrefix.slice(0, EntryId.PREFIX_BYTES).copyTo(key, 1);
    return key;
  }

  public static byte[] log(LogId log, long seq, EntryId id, long arrival) {
    byte[] key = logStart(log, seq);
    id.bytes().slice(0, 4).copyTo(key, 15);
    putArrival(key, arrival);
    return key;
  }

  /** Returns a lower bound of all keys with this sequence number. */
  public static byte[] logStart(LogId log, long seq) {
    byte[] key = new byte[LOG_BYTES];
    key[0] = LOG;
    log.author().bytes().copyTo(key, 1);
    ByteBuffer.wrap(key).putInt(7, log.epoch()).putInt(11, (int) seq);
    return key;
  }

  /** Returns an upper bound of all keys with this sequence number. */
  public static byte[] logEnd(LogId log, long seq) {
    byte[] key = logStart(log, seq);
    ByteBuffer.wrap(key).putInt(15, -1);
    putArrival(key, ARRIVAL_MAX);
    return key;
  }

  public static byte[] history(TaskKey task, long arrival) {
    byte[] key = new byte[HISTORY_BYTES];
    key[0] = HISTORY;
    task.bytes().copyTo(key, 1);
    putArrival(key, arrival);
    return key;
  }

  public static byte[] live(TaskKey task) {
    return live(task.bytes());
  }

  /** Returns the live-list key for the 8 bytes of a task key, or for a range bound. */
  public static byte[] live(Bytes task) {
    byte[] key = new byte[1 + TaskKey.BYTES];
    key[0] = LIVE;
    task.copyTo(key, 1);
    return key;
  }

  /** Returns the key of a piece of node state, identified by its kind and subject. */
  public static byte[] state(Bytes stateKey) {
    byte[] key = new byte[1 + stateKey.size()];
    key[0] = STATE;
    stateKey.copyTo(key, 1);
    return key;
  }

  /** Returns a lower bound of all keys of a table. */
  public static byte[] tableStart(byte table) {
    return new byte[] {table};
  }

  /** Returns the arrival at the end of an entry, log or history key. */
  public static long arrival(byte[] key) {
    return readUint48(key, key.length - ARRIVAL_BYTES);
  }

  /** Returns the task of a history or live-list key. */
  public static TaskKey task(byte[] key) {
    return new TaskKey(Bytes.copyOf(key, 1, 1 + TaskKey.BYTES));
  }

  /** Reads a number of six bytes. */
  static long readUint48(byte[] bytes, int offset) {
    long number = 0;
    for (int i = offset; i < offset + ARRIVAL_BYTES; i++) {
      number = (number << 8) | (bytes[i] & 0xff);
    }
    return number;
  }

  public static boolean startsWith(byte[] key, byte[] prefix) {
    return key.length >= prefix.length
        && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }

  private static void putArrival(byte[] key, long arrival) {
    writeUint48(key, key.length - ARRIVAL_BYTES, arrival);
  }

  static void writeUint48(byte[] bytes, int offset, long number) {
    for (int i = 0; i < ARRIVAL_BYTES; i++) {
      bytes[offset + ARRIVAL_BYTES - 1 - i] = (byte) (number >>> (8 * i));
    }
  }
}
