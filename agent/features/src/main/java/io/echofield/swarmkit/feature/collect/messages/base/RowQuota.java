package io.echofield.swarmkit.feature.collect.messages.base;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.setting.RowLimit;
import io.echofield.swarmkit.wire.collect.RowAppend;
import java.io.IOException;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits the CSV files of one station. Collected files cannot take their room: they do not count
 * here, and stop at the disk's reserve, of which rows may use half. Not thread-safe.
 */
final class RowQuota {
  private static final int WARNING_PERCENT = 80;
  private static final int BLOCK_BYTES = 4_096;
  private static final long RECOUNT_MILLIS = 5_000;

  private final FileTree tree;
  private final String station;
  private final Supplier<RowLimit> limit;
  private final LongSupplier clock;
  private OptionalLong countedMillis = OptionalLong.empty();
  private long usedBytes;

  /** What the last append has asked for, if it did not fit. */
  private long refusedBytes;

  RowQuota(FileTree tree, String station, Supplier<RowLimit> limit, LongSupplier clock) {
    this.tree = tree;
    this.station = station;
    this.limit = limit;
    this.clock = clock;
  }

  static long inBlocks(long bytes) {
    return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
  }

  /** Counts what is about to be appended, or throws if it does not fit. */
  void charge(Collection<RowAppend> appends) throws IOException {
    refusedBytes =
        appends.stream()
            .mapToLong(
                one -> inBlocks(one.getOffset() + one.getLength()) - inBlocks(one.getOffset()))
            .sum();
    requireRoom();
    usedBytes += refusedBytes;
    refusedBytes = 0;
  }

  /** Throws while there is no room, or too little for the rows that were last refused. */
  void requireRoom() throws IOException {
    FileTree.Space space = tree.space();
    if (space.freeBytes() - refusedBytes < reserveBytes(space) / 2) {
      throw new IOException(diskText(space));
    } else if (exceeds(limit.get().bytesOn(space.totalBytes()) - refusedBytes)) {
      throw new IOException(usageText(space));
    }
  }

  /** Returns why the room will soon end; usually empty. */
  String warning() throws IOException {
    FileTree.Space space = tree.space();
    if (space.freeBytes() < reserveBytes(space) / 4 * 3) {
      return diskText(space);
    }
    return exceeds(limit.get().bytesOn(space.totalBytes()) / 100 * WARNING_PERCENT)
        ? usageText(space)
        : "";
  }

  private static long reserveBytes(FileTree.Space space) {
    return space.freeBytes() - space.spareBytes();
  }

  /** Counts again before it says yes, because the owner may have moved files away. */
  private boolean exceeds(long bytes) throws IOException {
    if (countedMillis.isEmpty()
        || (usedBytes > bytes && clock.getAsLong() - countedMillis.getAsLong() >= RECOUNT_MILLIS)) {
      long sum = 0;
      for (String inbox : tree.entries(TreePaths.child(SourceKey.INBOXES, station))) {
        SourceKey key = new SourceKey(station, TreePaths.name(inbox));
        if (tree.stat(RowIndexFile.folder(key)).isPresent()) {
          sum += new DayFiles(tree, key).usedBytes();
        }
      }
      usedBytes = sum;
      countedMillis = OptionalLong.of(clock.getAsLong());
    }
    return usedBytes > bytes;
  }

  private String diskText(FileTree.Space space) {
    return Texts.format(
        "the disk of %s is nearly full, and %s must stay free",
        tree.locate(""), Texts.size(reserveBytes(space) / 2));
  }

  private String usageText(FileTree.Space space) {
    return Texts.format(
        "the messages in %s take %s, and their limit is %s",
        tree.locate(station),
        Texts.size(usedBytes),
        Texts.size(limit.get().bytesOn(space.totalBytes())));
  }
}
