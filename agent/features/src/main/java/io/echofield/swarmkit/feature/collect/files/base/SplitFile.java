package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import java.io.IOException;
import java.util.Optional;

/** The file in an inbox in which the segments of one version are joined. Not thread-safe. */
final class SplitFile {
  private final FileTree tree;
  private final StationQuota quota;
  private final String path;

  SplitFile(FileTree tree, StationQuota quota, String path) {
    this.tree = tree;
    this.quota = quota;
    this.path = path;
  }

  /** Returns how many bytes the segments before this one have. */
  static long bytesBefore(FileSegment segment) {
    return segment.getOffset() - segment.getBase();
  }

  /** Throws {@link NoRoomException} unless all that is still missing of a segment's file fits. */
  void requireRoom(FileSegment segment) throws IOException {
    long joined = tree.stat(path).map(FileTree.Stat::size).orElse(0L);
    long missing = PieceFormat.neededBytes(segment) + bytesBefore(segment) - joined;
    quota.requirePieceRoom(PieceOffer.newBuilder().setNeededBytes(missing).build());
  }

  /** Whether all earlier segments are there. */
  boolean reaches(FileSegment segment) throws IOException {
    return bytesBefore(segment) == 0
        || IncomingVersion.hasAtLeast(tree, path, bytesBefore(segment));
  }

  /**
   * Durably adds a segment. After the last one, it returns what {@code store} makes of the file.
   */
  boolean add(IncomingVersion part, PieceSegments.Step store) throws IOException {
    FileSegment segment = part.segment();
    long start = bytesBefore(segment);
    boolean stored;
    quota.chargeFile(segment.getLength());
    try (FileTree.Handle joined = tree.openToWrite(path, part.mode())) {
      joined.truncate(part.size() - part.base());
      ByteRanges.copy(
          ByteRanges.shifted(part.newBytes(), segment.getOffset(), start),
          joined,
          start,
          start + segment.getLength());
      tree.setModified(path, segment.getModified());
      joined.sync();
      if (!PieceFormat.completesFile(segment)) {
        tree.syncFolder(TreePaths.parent(path));
        return true;
      }
      stored =
          store.run(
              new IncomingVersion(
                  segment,
                  part.path(),
                  ByteRanges.shifted(joined, 0, part.base()),
                  part.base() == 0 ? Optional.of(path) : Optional.empty()));
    }
    tree.delete(path);
    return stored;
  }
}
