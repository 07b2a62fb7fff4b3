package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.sync.Message;
import java.util.ArrayList;
import java.util.List;

/** Collects the requests for one WANT message, up to the frame size. Not thread-safe. */
public final class WantContent {
  /** Maximum number of ranges per WANT; further ones wait for the next. */
  public static final int RANGES_MAX = 32;

  /** Maximum number of head signatures per WANT; further ones wait for the next. */
  static final int SIGNATURES_MAX = 256;

  private static final int RANGE_BYTES = 31;
  private static final int SIGNATURE_BYTES = 15;
  private static final int ITEM_BYTES = 15;

  /** Number of log ranges for which each request reserves space, next to fragments and IDs. */
  private static final int RESERVED_LOG_RANGES = 2;

  private final List<Message.Want.LogRange> ranges = new ArrayList<>();
  private final List<Message.Want.Item> items = new ArrayList<>();
  private final List<LogId> signatures = new ArrayList<>();
  private int remainingBytes;
  private long entriesLeft = Long.MAX_VALUE;
  private long gapEntries;

  /** Creates an empty request with {@code remainingBytes} bytes of capacity. */
  WantContent(int remainingBytes) {
    this.remainingBytes = remainingBytes;
  }

  public List<Message.Want.LogRange> ranges() {
    return ranges;
  }

  List<Message.Want.Item> items() {
    return items;
  }

  public List<LogId> signatures() {
    return signatures;
  }

  Message.Want toMessage(Message.Stamp stamp) {
    return new Message.Want(stamp, ranges, items, signatures);
  }

  boolean isEmpty() {
    return ranges.isEmpty() && signatures.isEmpty() && items.isEmpty();
  }

  int rangesLeft() {
    return Math.min(RANGES_MAX - ranges.size(), remainingBytes / RANGE_BYTES);
  }

  boolean isFull() {
    return rangesLeft() <= 0 || entriesLeft <= 0 || signatures.size() >= SIGNATURES_MAX;
  }

  /**
   * Returns the bytes available for fragments and IDs, after reserving space for one fork and one
   * gap if any log is wanted.
   */
  int bytesForItems(boolean anyLog) {
    return remainingBytes - (anyLog ? RESERVED_LOG_RANGES * RANGE_BYTES : 0);
  }

  void addRange(Message.Want.LogRange range) {
    ranges.add(range);
    remainingBytes -= RANGE_BYTES;
  }

  /**
   * Limits how many entries {@link #addGaps} requests, because the answer has to fit a slow line.
   */
  void limitEntries(long entriesMax) {
    entriesLeft = entriesMax;
  }

  /** Requests the gaps of a log up to the limit of entries, and returns the requested parts. */
  List<SeqRanges.Range> addGaps(LogId log, List<SeqRanges.Range> gaps) {
    List<SeqRanges.Range> requested = new ArrayList<>();
    for (int i = 0; i < gaps.size() && entriesLeft > 0; i++) {
      long from = gaps.get(i).from();
      long count = Math.min(entriesLeft, gaps.get(i).to() - from + 1);
      requested.add(new SeqRanges.Range(from, from + count - 1));
      addRange(new Message.Want.LogRange(log, from, from + count - 1));
      entriesLeft -= count;
      gapEntries += count;
    }
    return requested;
  }

  /** Returns the number of entries requested to fill gaps. */
  long gapEntries() {
    return gapEntries;
  }

  void addSignature(LogId log) {
    signatures.add(log);
    remainingBytes -= SIGNATURE_BYTES;
  }

  void addItem(Message.Want.Item item) {
    items.add(item);
    remainingBytes -= itemBytes(item.id());
  }

  /** Returns how many requests by ID prefix fit in the given number of bytes. */
  static int itemCapacity(int bytes) {
    return bytes / ITEM_BYTES;
  }

  /** Returns the encoded size of a request for the given entry ID or prefix. */
  static int itemBytes(Bytes id) {
    return ITEM_BYTES + id.size() - EntryId.PREFIX_BYTES;
  }
}
