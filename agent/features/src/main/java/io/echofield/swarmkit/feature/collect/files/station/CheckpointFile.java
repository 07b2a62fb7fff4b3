package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.SourceCheckpoint;
import java.io.IOException;

/**
 * The durable state of a source, apart from its {@link FileIndex}. Not thread-safe.
 *
 * <p>The file has two slots, each with a length, a CRC-32C and a {@link SourceCheckpoint}. Saves
 * overwrite them in turn, which survives a power cut and needs no free disk space.
 */
final class CheckpointFile {
  private static final String FILE = "checkpoint";
  private static final int SLOT_BYTES = PieceFormat.HEADER_BYTES_MAX + 16 * 1_024;

  private final FileTree tree;
  private SourceCheckpoint current;

  CheckpointFile(FileTree tree) throws IOException {
    this.tree = tree;
    try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
      ByteRanges.allocate(file, file.size(), 2L * SLOT_BYTES);
      SourceCheckpoint even = read(file, 0);
      SourceCheckpoint odd = read(file, SLOT_BYTES);
      current = even.getRevision() > odd.getRevision() ? even : odd;
      // A killed process may have left its last save unsynced.
      file.sync();
    }
    tree.syncFolder("");
  }

  /** Returns the checkpoint in a slot, or an empty one if the slot is damaged. */
  private static SourceCheckpoint read(FileTree.Handle file, long offset) throws IOException {
    return CheckedRecord.read(file, offset, SLOT_BYTES, SourceCheckpoint.parser())
        .orElse(SourceCheckpoint.getDefaultInstance());
  }

  SourceCheckpoint get() {
    return current;
  }

  /** Replaces the checkpoint, and returns when that is durable. */
  void save(SourceCheckpoint.Builder changed) throws IOException {
    SourceCheckpoint next = changed.setRevision(current.getRevision() + 1).build();

    try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
      file.write(next.getRevision() % 2 * SLOT_BYTES, CheckedRecord.encode(next));
      file.sync();
    }
    current = next;
  }
}
