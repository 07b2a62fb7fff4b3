package io.echofield.swarmkit.store.mapdb.journal;

import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Reads one journal segment, and corrects a single flipped bit on the way. The segment fits in
 * memory: the settings plus one batch bound its size. Not thread-safe.
 */
public final class SegmentReader {
  private final Path path;
  private final long firstBatch;
  private final byte[] segment;
  private final Scrubber scrubber;

  private SegmentReader(Path path, long firstBatch, byte[] segment, Scrubber scrubber) {
    this.path = path;
    this.firstBatch = firstBatch;
    this.segment = segment;
    this.scrubber = scrubber;
  }

  /** Receives the batches in order. */
  public interface Sink {
    void batch(long number, byte[] payload) throws StoreException;

    /** Whether a corrected payload can be decoded. */
    default boolean isDecodable(byte[] payload) {
      return true;
    }

    /**
     * Returns a batch that is known to have been durable: a journal that ends before it is damaged.
     */
    default long durableBatch() {
      return 0;
    }

    /**
     * Called when a segment is damaged or missing. If it returns, the remaining intact batches
     * follow.
     */
    default void onDamage(Path segment, StoreException damage) throws StoreException {
      throw damage;
    }
  }

  /**
   * Describes where the readable part of a segment ends.
   *
   * @param nextBatch number of the batch that would follow
   * @param offset length of the readable part in bytes; 0 if even the header is damaged
   * @param trailingBytes length of the data after it, without zero padding
   * @param laterBatch greatest batch of an intact record after it, 0 if there is none, as after a
   *     write that a crash interrupted
   * @param arrivalsBefore the last arrival number before the segment, 0 if the header is damaged
   */
  public record ReadResult(
      long nextBatch, int offset, int trailingBytes, long laterBatch, long arrivalsBefore) {}

  /** Passes every batch of the readable part to the sink. */
  public static ReadResult read(Path path, Scrubber scrubber, Sink sink)
      throws IOException, StoreException {
    return read(path, Journal.firstBatchOf(path), scrubber, sink);
  }

  /** Reads a segment whose first batch cannot be derived from its file name. */
  public static ReadResult read(Path path, long firstBatch, Scrubber scrubber, Sink sink)
      throws IOException, StoreException {
    return new SegmentReader(path, firstBatch, scrubber.read(path), scrubber).read(sink);
  }

  /**
   * For repair: passes every intact record to the sink, even after damaged ones.
   *
   * @param firstBatch the number of the segment's first batch
   * @return where the last intact record ends
   */
  public static ReadResult readSkippingDamage(
      Path path, long firstBatch, Scrubber scrubber, Sink sink) throws IOException, StoreException {
    SegmentReader reader = new SegmentReader(path, firstBatch, scrubber.read(path), scrubber);
    ReadResult end = reader.read(sink);
    int offset = end.offset();
    long next = end.nextBatch();
    for (int at = SegmentFormat.nextRecord(reader.segment, end.offset(), next);
        at >= 0;
        at = SegmentFormat.nextRecord(reader.segment, at, next)) {
      long batch = SegmentFormat.batchAt(reader.segment, at);
      byte[] payload = reader.payload(at, batch);
      sink.batch(batch, payload);
      at += SegmentFormat.RECORD_HEADER_BYTES + payload.length;
      next = batch + 1;
      offset = at;
    }
    return new ReadResult(next, offset, reader.endOfData(offset) - offset, 0, end.arrivalsBefore());
  }

  private ReadResult read(Sink sink) throws IOException, StoreException {
    if (!SegmentFormat.isHeader(segment, firstBatch)) {
      int corrected = SegmentFormat.correctHeader(segment, firstBatch);
      if (corrected < 0) {
        return end(firstBatch, 0);
      }
      scrubber.overwrite(path, corrected, segment[corrected]);
    }
    long batch = firstBatch;
    int at = SegmentFormat.HEADER_BYTES;
    while (isRecord(at, batch, sink)) {
      byte[] payload = payload(at, batch);
      sink.batch(batch, payload);
      at += SegmentFormat.RECORD_HEADER_BYTES + payload.length;
      batch++;
    }
    return end(batch, at);
  }

  private boolean isRecord(int at, long batch, Sink sink) throws IOException {
    if (SegmentFormat.payloadBytes(segment, at, batch) > 0) {
      return true;
    }
    if (endOfData(at) == at) {
      return false;
    }
    byte[] before = Arrays.copyOfRange(segment, at, segment.length);
    int corrected = SegmentFormat.correctRecord(segment, at, batch);
    if (corrected >= 0 && sink.isDecodable(payload(at, batch))) {
      scrubber.overwrite(path, corrected, segment[corrected]);
      return true;
    }
    System.arraycopy(before, 0, segment, at, before.length);
    return false;
  }

  private byte[] payload(int at, long batch) {
    int payload = at + SegmentFormat.RECORD_HEADER_BYTES;
    return Arrays.copyOfRange(
        segment, payload, payload + SegmentFormat.payloadBytes(segment, at, batch));
  }

  /** Returns where the zeros at the end of the segment begin, at least {@code offset}. */
  private int endOfData(int offset) {
    int last = segment.length;
    while (last > offset && segment[last - 1] == 0) {
      last--;
    }
    return last;
  }

  private ReadResult end(long nextBatch, int offset) {
    int last = endOfData(offset);
    long later = last == offset ? 0 : SegmentFormat.laterBatch(segment, offset, nextBatch);
    long before = offset == 0 ? 0 : SegmentFormat.arrivalsBefore(segment);
    return new ReadResult(nextBatch, offset, last - offset, later, before);
  }
}
