package io.echofield.swarmkit.feature.collect.messages.station;

import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.messages.MessageBatch;
import io.echofield.swarmkit.wire.collect.MessageCounts;
import io.echofield.swarmkit.wire.collect.Overflow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The numbers that a full spool has dropped, so that the base can subtract those that a carrier has
 * brought. Losing the file only makes the base's count too high. Not thread-safe.
 */
final class SpoolOverflows {
  private static final String FILE = "spool-overflows";
  private static final int FILE_BYTES_MAX = 4_096;

  private final FileTree tree;
  private List<Overflow> overflows;

  /** {@code dropped} is the spool's count, which starts again if its checkpoint is lost. */
  SpoolOverflows(FileTree tree, long dropped) throws IOException {
    this.tree = tree;
    overflows =
        CheckedRecord.read(tree, FILE, FILE_BYTES_MAX, MessageCounts.parser())
            .map(MessageCounts::getOverflowsList)
            .orElse(List.of());
    if (overflows.stream().mapToLong(Overflow::getCount).sum() > dropped) {
      overflows = List.of();
      tree.delete(FILE);
    }
  }

  List<Overflow> all() {
    return overflows;
  }

  /** Records a range whose drop is durable. */
  void add(long stream, long first, long end) {
    List<Overflow> next = new ArrayList<>(overflows);
    int last = next.size() - 1;
    Overflow.Builder range =
        last >= 0 && next.get(last).getStream() == stream
            ? next.remove(last).toBuilder()
            : Overflow.newBuilder().setStream(stream).setFirst(first);
    next.add(range.setEnd(end).setCount(range.getCount() + end - first).build());
    overflows = Tails.last(next, MessageBatch.OVERFLOWS_MAX);
    try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
      file.write(
          0, CheckedRecord.encode(MessageCounts.newBuilder().addAllOverflows(overflows).build()));
    } catch (IOException e) {
      // New messages matter more, and the next overflow tries again.
    }
  }
}
