package io.echofield.swarmkit.feature.collect.files.station;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * A message that is saved again and again. Not thread-safe.
 *
 * <p>The file has two slots, each with a {@link CheckedRecord}. Saves overwrite them in turn, which
 * survives a power cut and needs no free disk space.
 */
final class SlotFile<T extends MessageLite> {
  private final FileTree tree;
  private final String path;
  private final int slotBytes;
  private final Parser<T> parser;
  private final ToLongFunction<T> revision;

  private boolean allocated;

  /** {@code revision} must be one higher at each save. */
  SlotFile(
      FileTree tree, String path, int slotBytes, Parser<T> parser, ToLongFunction<T> revision) {
    this.tree = tree;
    this.path = path;
    this.slotBytes = slotBytes;
    this.parser = parser;
    this.revision = revision;
  }

  /** Durably takes the disk space for all saves. */
  void allocate() throws IOException {
    if (!allocated) {
      try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
        ByteRanges.allocate(file, file.size(), 2L * slotBytes);
        file.sync();
      }
      tree.syncFolder("");
      allocated = true;
    }
  }

  /** Returns the latest message that is not damaged. */
  Optional<T> load() throws IOException {
    if (tree.stat(path).isEmpty()) {
      return Optional.empty();
    }
    try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
      // A killed process may have left its last save unsynced.
      file.sync();
      return Stream.of(
              CheckedRecord.read(file, 0, slotBytes, parser),
              CheckedRecord.read(file, slotBytes, slotBytes, parser))
          .flatMap(Optional::stream)
          .max(Comparator.comparingLong(revision));
    }
  }

  /** Returns when the message is durable. */
  void save(T message) throws IOException {
    try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
      file.write(revision.applyAsLong(message) % 2 * slotBytes, CheckedRecord.encode(message));
      file.sync();
    }
  }
}
