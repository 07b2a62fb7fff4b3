package io.echofield.swarmkit.feature.collect.files.station;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * A message that is saved again and again. Not thread-safe.
 *
 * <p>There are two slots, each with a {@link CheckedRecord}. Saves overwrite them in turn, which
 * survives a power cut and needs no free disk space. A message's revision must be one higher at
 * each save.
 */
final class SlotFile<T extends MessageLite> {
  private final FileTree tree;
  private final List<Slot> slots;
  private final int slotBytes;
  private final Parser<T> parser;
  private final ToLongFunction<T> revision;

  private boolean allocated;

  private record Slot(String path, long offset) {}

  private SlotFile(
      FileTree tree,
      List<Slot> slots,
      int slotBytes,
      Parser<T> parser,
      ToLongFunction<T> revision) {
    this.tree = tree;
    this.slots = slots;
    this.slotBytes = slotBytes;
    this.parser = parser;
    this.revision = revision;
  }

  static <T extends MessageLite> SlotFile<T> inOneFile(
      FileTree tree, String path, int slotBytes, Parser<T> parser, ToLongFunction<T> revision) {
    return new SlotFile<>(
        tree, List.of(new Slot(path, 0), new Slot(path, slotBytes)), slotBytes, parser, revision);
  }

  /** For a message that must outlive damage to a whole file. */
  static <T extends MessageLite> SlotFile<T> inTwoFiles(
      FileTree tree, String path, int slotBytes, Parser<T> parser, ToLongFunction<T> revision) {
    return new SlotFile<>(
        tree, List.of(new Slot(path, 0), new Slot(path + "-2", 0)), slotBytes, parser, revision);
  }

  /** Durably takes the disk space for all saves. */
  void allocate() throws IOException {
    if (!allocated) {
      for (Slot slot : slots) {
        try (FileTree.Handle file = tree.openToWrite(slot.path(), FileTree.PRIVATE)) {
          ByteRanges.allocate(file, file.size(), slot.offset() + slotBytes);
          file.sync();
        }
      }
      tree.syncFolder("");
      allocated = true;
    }
  }

  /** Returns the latest message that is not damaged. */
  Optional<T> load() throws IOException {
    List<T> found = new ArrayList<>();
    for (Slot slot : slots) {
      if (tree.stat(slot.path()).isPresent()) {
        try (FileTree.Handle file = tree.openToWrite(slot.path(), FileTree.PRIVATE)) {
          // A killed process may have left its last save unsynced.
          file.sync();
          CheckedRecord.read(file, slot.offset(), slotBytes, parser).ifPresent(found::add);
        }
      }
    }
    return found.stream().max(Comparator.comparingLong(revision));
  }

  /** Returns when the message is durable. */
  void save(T message) throws IOException {
    Slot slot = slots.get(Math.floorMod(revision.applyAsLong(message), 2));
    try (FileTree.Handle file = tree.openToWrite(slot.path(), FileTree.PRIVATE)) {
      file.write(slot.offset(), CheckedRecord.encode(message));
      file.sync();
    }
  }
}
