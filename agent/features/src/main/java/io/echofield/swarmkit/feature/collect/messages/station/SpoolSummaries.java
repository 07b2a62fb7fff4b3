package io.echofield.swarmkit.feature.collect.messages.station;

import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.setting.TopicSetting;
import io.echofield.swarmkit.wire.collect.MessageCounts;
import io.echofield.swarmkit.wire.collect.Overflow;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.SpoolCheckpoint;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Describes the backlog and the faults of a source of messages. Not thread-safe. */
public final class SpoolSummaries {
  /** How long dropped messages stay a problem. */
  private static final long DROP_SHOWN_MILLIS = 3_600_000;

  private final TopicSetting source;
  private final MessageSpool spool;

  // The message whose time was last read from the disk.
  private long datedNumber;
  private long datedMillis;

  SpoolSummaries(TopicSetting source, MessageSpool spool) {
    this.source = source;
    this.spool = spool;
  }

  /** Returns the last counts of a source that does not run; empty if it has no spool. */
  public static Optional<MessageCounts> ofRemoved(FileTree tree) throws IOException {
    Optional<SpoolCheckpoint> saved = MessageSpool.savedState(tree);
    if (saved.isEmpty()) {
      return Optional.empty();
    }
    SpoolCheckpoint state = saved.get();
    return Optional.of(
        counts(state, state.getOldest(), new SpoolOverflows(tree, state.getDropped()).all()));
  }

  private static MessageCounts counts(SpoolCheckpoint state, long end, List<Overflow> overflows) {
    return MessageCounts.newBuilder()
        .setEnd(end)
        .setOldest(state.getOldest())
        .setDropped(MessageSpool.droppedCount(state))
        .addAllOverflows(overflows)
        .setTooLargeTopic(state.getTooLargeTopic())
        .build();
  }

  /** Returns a summary in which the messages from {@code first} on are waiting. */
  SourceSummary.Builder from(long first) throws IOException {
    long waiting = spool.end() - first;
    if (waiting > 0 && first != datedNumber) {
      datedMillis = spool.receivedMillis(first);
      datedNumber = first;
    }
    long now = spool.now();
    long waitedMillis = waiting > 0 ? Math.max(0, now - datedMillis) : 0;
    SpoolCheckpoint state = spool.state();
    SourceSummary.Builder summary =
        SourceSummary.newBuilder()
            .setWaitingFiles(waiting)
            .setWaitingBytes(spool.bytesFrom(first))
            .setOldestAgeSeconds(waitedMillis / 1_000)
            .setMessages(counts(state, spool.end(), spool.overflows()));
    if (state.getDropped() > 0 && now - state.getLastDrop() < DROP_SHOWN_MILLIS) {
      summary.addFaults(
          SourceFaults.of(
              SourceFault.Kind.DROPPED,
              state.getDropped(),
              state.getDropReason() + " (" + spool.droppedCount() + " dropped in total)"));
    }
    if (spool.isNearlyFull()) {
      summary.addFaults(SourceFaults.of(SourceFault.Kind.SPOOL_FULL, 1, spool.limitText()));
    }
    return summary.addAllFaults(SourceFaults.overdue(source, waitedMillis, spool.silentMillis()));
  }
}
