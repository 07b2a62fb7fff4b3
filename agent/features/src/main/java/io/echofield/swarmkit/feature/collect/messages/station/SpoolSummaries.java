package io.echofield.swarmkit.feature.collect.messages.station;

import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.feature.collect.setting.TopicSetting;
import io.echofield.swarmkit.wire.collect.MessageCounts;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.SpoolCheckpoint;
import java.io.IOException;

/** Describes the backlog and the faults of a source of messages. Not thread-safe. */
final class SpoolSummaries {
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
            .setMessages(
                MessageCounts.newBuilder()
                    .setEnd(spool.end())
                    .setOldest(spool.oldest())
                    .setDropped(spool.droppedCount())
                    .addAllOverflows(spool.overflows())
                    .setTooLargeTopic(state.getTooLargeTopic()));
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
