package io.echofield.swarmkit.store.mapdb.journal;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.NoSpaceException;
import io.echofield.swarmkit.store.mapdb.disk.StoreFailures;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The write-ahead journal: numbered batches in segment files. A batch is durable when {@link
 * #append} returns.
 *
 * <p>Not thread-safe.
 */
public final class Journal implements AutoCloseable {
  private static final String SUFFIX = ".log";

  // Set at construction.
  private final StoreFolder folder;
  private final StoreSettings settings;
  private final JournalReserve reserve;

  /** Completed segments, by their first batch. */
  private final NavigableMap<Long, CompletedSegment> completedSegments;

  private SegmentWriter writer;
  private volatile long activeFirstBatch;
  private long activeArrivalsBefore;
  private long nextBatch;

  /** A completed segment. */
  private record CompletedSegment(long bytes, long arrivalsBefore) {}

  private Journal(
      StoreFolder folder,
      StoreSettings settings,
      JournalReserve reserve,
      NavigableMap<Long, CompletedSegment> completedSegments,
      SegmentWriter writer,
      long activeFirstBatch,
      long activeArrivalsBefore,
      long nextBatch) {
    this.folder = folder;
    this.settings = settings;
    this.reserve = reserve;
    this.completedSegments = completedSegments;
    this.writer = writer;
    this.activeFirstBatch = activeFirstBatch;
    this.activeArrivalsBefore = activeArrivalsBefore;
    this.nextBatch = nextBatch;
  }

  /**
   * Returns the segment files, oldest first. Skips empty segments other than the last, which failed
   * rotations have left behind.
   */
  public static List<Path> segments(StoreFolder folder) throws IOException {
    List<Path> files =
        folder.disk().list(folder.journal(), SUFFIX).stream()
            .filter(file -> firstBatchOf(file) > 0)
            .toList();
    List<Path> segments = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      boolean last = i == files.size() - 1;
      if (last || folder.disk().size(files.get(i)) > SegmentFormat.HEADER_BYTES) {
        segments.add(files.get(i));
      }
    }
    return segments;
  }

  /** Returns the first batch of a segment, from its name; -1 if the file is not a segment. */
  public static long firstBatchOf(Path segment) {
    String name = StoreFolder.name(segment);
    return name.matches("[0-9]{20}\\.log") ? Long.parseLong(name.substring(0, 20)) : -1;
  }

  /** Returns the first batch that the journal still has, or 0 if it is empty. */
  public static long firstBatch(StoreFolder folder) throws IOException {
    List<Path> segments = segments(folder);
    return segments.isEmpty() ? 0 : firstBatchOf(segments.getFirst());
  }

  /**
   * Replays every batch after {@code afterBatch}, truncates an incomplete record at the end, and
   * prepares the journal for appending.
   *
   * @param lastArrival called after the replay: returns the last arrival number
   * @param warnings receives a warning for each truncation
   * @throws StoreException DAMAGED if a batch after {@code afterBatch} is missing or damaged while
   *     later ones exist, unless the sink accepts that
   */
  public static Journal open(
      StoreFolder folder,
      StoreSettings settings,
      long afterBatch,
      SegmentReader.Sink sink,
      LongSupplier lastArrival,
      Scrubber scrubber,
      Consumer<String> warnings)
      throws IOException, StoreException {
    Disk disk = folder.disk();
    disk.makeFolder(folder.journal());
    disk.forceFolder(folder.root());
    List<Path> segments = segments(folder);
    NavigableMap<Long, CompletedSegment> completedSegments = new TreeMap<>();
    int first = firstNeededIndex(segments, afterBatch);
    for (Path segment : segments.subList(0, first)) {
      completedSegments.put(firstBatchOf(segment), header(disk, segment));
    }
    JournalReserve reserve = new JournalReserve(folder, settings);
    long next = afterBatch + 1;
    for (int i = first; i < segments.size(); i++) {
      Path segment = segments.get(i);
      if (firstBatchOf(segment) > next) {
        sink.onDamage(
            segment(folder, next),
            StoreFailures.damaged(
                segment, 0, "the segment starts after batch " + next + ", which is missing"));
      }
      SegmentReader.ReadResult end =
          SegmentReader.read(segment, scrubber, skippingThrough(afterBatch, sink));
      boolean last = i == segments.size() - 1;
      long later =
          last
              ? Math.max(end.laterBatch(), sink.durableBatch())
              : firstBatchOf(segments.get(i + 1)) - 1;
      if (later >= end.nextBatch() && later >= next) {
        sink.onDamage(
            segment,
            StoreFailures.damaged(
                segment,
                end.offset(),
                Texts.format(
                    "batch %d is unreadable, although batch %d was stored",
                    end.nextBatch(), later)));
        next = Math.max(next, end.nextBatch());
        end =
            SegmentReader.readSkippingDamage(
                segment, firstBatchOf(segment), scrubber, skippingThrough(next - 1, sink));
        if (last && folder.hasRoomToRepair()) {
          // Leave the damaged file as it is. The skipped number shows the loss to the next open.
          next = Math.max(next, end.nextBatch()) + 1;
        }
      } else if (end.trailingBytes() > 0) {
        warnings.accept(
            Texts.format(
                "cut %d bytes of an incomplete batch from %s at byte %d",
                end.trailingBytes(), segment, end.offset()));
      }
      // A segment that ends before the others was abandoned by a failed rotation.
      if (last && end.nextBatch() > afterBatch && end.offset() > 0 && end.nextBatch() >= next) {
        return new Journal(
            folder,
            settings,
            reserve,
            completedSegments,
            reserve.reopen(segment, end.offset()),
            firstBatchOf(segment),
            end.arrivalsBefore(),
            end.nextBatch());
      }
      if (end.offset() > 0) {
        completedSegments.put(
            firstBatchOf(segment), new CompletedSegment(end.offset(), end.arrivalsBefore()));
      }
      next = Math.max(next, end.nextBatch());
    }
    completedSegments.remove(next);
    long arrivals = lastArrival.getAsLong();
    Path path = segment(folder, next);
    SegmentWriter writer;
    try {
      writer = SegmentWriter.create(disk, path, next, arrivals, settings.allocationBytes());
    } catch (NoSpaceException e) {
      if (!reserve.isAvailable()) {
        throw e;
      }
      writer = reserve.take(path, arrivals);
    }
    return new Journal(folder, settings, reserve, completedSegments, writer, next, arrivals, next);
  }

  /** The number of the last batch, 0 if there was none yet. */
  public long lastBatch() {
    return nextBatch - 1;
  }

  /**
   * Allocates space for a batch.
   *
   * @throws IOException if the disk is full; nothing has changed, and the caller may retry
   */
  public void reserve(int payloadBytes) throws IOException {
    if (payloadBytes > SegmentFormat.PAYLOAD_BYTES_MAX) {
      throw new IllegalStateException(
          Texts.format(
              "a batch must have at most %d bytes but had %d",
              SegmentFormat.PAYLOAD_BYTES_MAX, payloadBytes));
    }
    if (reserve.isInUse() && settings.reserveBytes() == 0) {
      throw new NoSpaceException("the reserve is for the agent", null);
    }
    writer.reserve(SegmentFormat.RECORD_HEADER_BYTES + payloadBytes);
  }

  /** Appends a batch for which space was reserved; returns its number. */
  public long append(byte[] payload) throws IOException {
    try {
      writer.append(SegmentFormat.record(nextBatch, payload));
      return nextBatch++;
    } catch (IOException e) {
      rollBackAppend(e);
      throw e;
    }
  }

  /** Whether the current segment has reached its size limit. */
  public boolean isFull() {
    return writer.position() >= settings.segmentBytes();
  }

  /**
   * Starts a new segment unless the current one is empty or the reserve.
   *
   * @param arrivals the last arrival number so far
   */
  public void rotate(long arrivals) throws IOException {
    if (nextBatch > activeFirstBatch && !reserve.isInUse()) {
      SegmentWriter next =
          SegmentWriter.create(
              folder.disk(),
              segment(folder, nextBatch),
              nextBatch,
              arrivals,
              settings.allocationBytes());
      continueIn(next, arrivals);
    }
  }

  private void continueIn(SegmentWriter next, long arrivals) throws IOException {
    if (nextBatch > activeFirstBatch) {
      completedSegments.put(
          activeFirstBatch, new CompletedSegment(writer.position(), activeArrivalsBefore));
    }
    SegmentWriter full = writer;
    writer = next;
    activeFirstBatch = nextBatch;
    activeArrivalsBefore = arrivals;
    full.close();
  }

  public JournalReserve fullDiskReserve() {
    return reserve;
  }

  /** Continues in the reserve; returns false if there is none, or it is in use already. */
  public boolean enterReserve(long arrivals) throws IOException {
    boolean available = reserve.isAvailable();
    if (available) {
      continueIn(reserve.take(segment(folder, nextBatch), arrivals), arrivals);
    }
    return available;
  }

  /** Returns to ordinary writing. Call when a new reserve is ready. */
  public void leaveReserve() throws IOException {
    reserve.release();
    writer.releaseReserve();
  }

  /**
   * Deletes the oldest segments that are no longer needed: all their batches are in trusted runs,
   * and their entries are delivered on every link or exceed the backlog limit.
   *
   * @param throughBatch the last batch that trusted runs cover
   * @param delivered the last arrival that every link has delivered
   * @param bytesMax how much journal is kept for undelivered entries
   */
  public void deleteOldSegments(long throughBatch, long delivered, long bytesMax)
      throws IOException {
    while (!completedSegments.isEmpty()) {
      long first = completedSegments.firstKey();
      Long following = completedSegments.higherKey(first);
      long next = following == null ? activeFirstBatch : following;
      long arrivals =
          following == null ? activeArrivalsBefore : completedSegments.get(next).arrivalsBefore();
      if (next > throughBatch + 1 || (arrivals > delivered && bytes() <= bytesMax)) {
        return;
      }
      folder.disk().delete(segment(folder, first));
      completedSegments.remove(first);
    }
  }

  /** Returns the total length of all segments, excluding preallocated space. */
  public long bytes() {
    long bytes = writer.position();
    for (CompletedSegment segment : completedSegments.values()) {
      bytes += segment.bytes();
    }
    return bytes;
  }

  /**
   * Returns the total length of the segments that start after a batch, excluding preallocated
   * space.
   */
  public long bytesAfter(long batch) {
    long bytes = activeFirstBatch > batch ? writer.position() : 0;
    for (CompletedSegment segment : completedSegments.tailMap(batch, false).values()) {
      bytes += segment.bytes();
    }
    return bytes;
  }

  /** Returns the segment that is being written. Thread-safe. */
  public Path activeSegment() {
    return segment(folder, activeFirstBatch);
  }

  public int segments() {
    return completedSegments.size() + 1;
  }

  @Override
  public void close() throws IOException {
    writer.close();
  }

  /** Truncates a record that did not become durable, so that it cannot reappear later. */
  private void rollBackAppend(IOException cause) {
    try {
      writer.truncate();
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
  }

  private static SegmentReader.Sink skippingThrough(long afterBatch, SegmentReader.Sink sink) {
    return new SegmentReader.Sink() {
      @Override
      public void batch(long number, byte[] payload) throws StoreException {
        if (number > afterBatch) {
          sink.batch(number, payload);
        }
      }

      @Override
      public boolean isDecodable(byte[] payload) {
        return sink.isDecodable(payload);
      }
    };
  }

  private static CompletedSegment header(Disk disk, Path segment) throws IOException {
    byte[] header = new byte[SegmentFormat.HEADER_BYTES];
    try (DiskFile file = disk.openToRead(segment)) {
      long bytes = file.length();
      if (bytes >= header.length) {
        var _ = Scrubber.readBlocks(file, 0, header, header.length);
      }
      boolean good = SegmentFormat.isHeader(header, firstBatchOf(segment));
      return new CompletedSegment(bytes, good ? SegmentFormat.arrivalsBefore(header) : 0);
    }
  }

  /**
   * Returns the index of the first segment needed to replay the batches after {@code afterBatch}.
   */
  private static int firstNeededIndex(List<Path> segments, long afterBatch) {
    int first = 0;
    while (first + 1 < segments.size() && firstBatchOf(segments.get(first + 1)) <= afterBatch + 1) {
      first++;
    }
    return first;
  }

  private static Path segment(StoreFolder folder, long firstBatch) {
    return folder.journal().resolve(StoreFolder.zeroPadded(firstBatch) + SUFFIX);
  }
}
