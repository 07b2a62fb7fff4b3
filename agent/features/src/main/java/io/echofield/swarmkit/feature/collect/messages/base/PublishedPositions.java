package io.echofield.swarmkit.feature.collect.messages.base;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.MessagePosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * How far the base has published each stream of one source. Not thread-safe; after an exception it
 * must be read again.
 *
 * <p>The file has a slot for each stream, which is overwritten in place. Losing a slot repeats
 * messages, but loses none.
 */
final class PublishedPositions {
  /** Maximum number of streams. The one that has not moved for longest is forgotten. */
  private static final int STREAMS_MAX = 1_024;

  private static final int SLOT_BYTES = 64;

  private final FileTree tree;
  private final String path;
  private final List<MessagePosition> slots = new ArrayList<>();
  private MessagePosition latest = MessagePosition.getDefaultInstance();

  /** What the disk has in place of {@link #latest}. All other slots are synced. */
  private MessagePosition latestSynced;

  PublishedPositions(FileTree tree, String folder) throws IOException {
    this.tree = tree;
    this.path = TreePaths.child(folder, "positions");
    tree.createFolders(folder);
    try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
      for (long at = 0; at < file.size() && slots.size() < STREAMS_MAX; at += SLOT_BYTES) {
        MessagePosition slot =
            CheckedRecord.read(file, at, SLOT_BYTES, MessagePosition.parser())
                .orElse(MessagePosition.getDefaultInstance());
        slots.add(slot);
        latest = slot.getRevision() > latest.getRevision() ? slot : latest;
      }
      // A killed process may have left its last write unsynced.
      file.sync();
    }
    tree.syncFolder(folder);
    latestSynced = latest;
  }

  private Optional<MessagePosition> find(long stream) {
    return slots.stream().filter(slot -> slot.getStream() == stream).findFirst();
  }

  /** Returns the number after the last published message of a stream; 0 if it is unknown. */
  long endOf(long stream) {
    return find(stream).map(MessagePosition::getEnd).orElse(0L);
  }

  boolean covers(BatchOffer batch) {
    return endOf(batch.getStream()) >= batch.getEnd();
  }

  /** Whether a batch has new messages, and all that the source had before them are published. */
  boolean needs(BatchOffer batch) {
    return isNext(batch, this::endOf);
  }

  /** Whether a batch continues the positions that {@code endOf} returns for streams. */
  static boolean isNext(BatchOffer batch, LongUnaryOperator endOf) {
    long end = endOf.applyAsLong(batch.getStream());
    return end < batch.getEnd()
        && (batch.getPreviousStream() == 0
            || Math.max(end, endOf.applyAsLong(batch.getPreviousStream())) >= batch.getFirst());
  }

  /** Returns the highest position of all streams. */
  long end() {
    return slots.stream().mapToLong(MessagePosition::getEnd).max().orElse(0);
  }

  /** Writes a position, without syncing it. */
  void advance(long stream, long end) throws IOException {
    if (stream != latest.getStream()) {
      sync();
    }
    int index = slotFor(stream);
    latest =
        MessagePosition.newBuilder()
            .setStream(stream)
            .setEnd(end)
            .setRevision(latest.getRevision() + 1)
            .build();
    try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
      file.write(
          (long) index * SLOT_BYTES,
          Bytes.copyOf(Arrays.copyOf(CheckedRecord.encode(latest).toArray(), SLOT_BYTES)));
    }
    slots.set(index, latest);
  }

  private int slotFor(long stream) {
    Optional<MessagePosition> known = find(stream);
    if (known.isEmpty() && slots.size() < STREAMS_MAX) {
      slots.add(MessagePosition.getDefaultInstance());
    }
    return slots.indexOf(
        known.orElseGet(
            () -> Collections.min(slots, Comparator.comparingLong(MessagePosition::getRevision))));
  }

  void sync() throws IOException {
    if (!latest.equals(latestSynced)) {
      try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
        file.sync();
      }
      latestSynced = latest;
    }
  }

  /**
   * Returns the newest synced position, and that of a stream which a restored or cloned station may
   * ask about.
   */
  List<MessagePosition> synced(long stream) {
    return Stream.concat(
            Stream.of(latestSynced), find(stream).filter(slot -> !slot.equals(latest)).stream())
        .filter(slot -> slot.getEnd() > 0)
        .distinct()
        .map(slot -> slot.toBuilder().clearRevision().build())
        .toList();
  }
}
