package io.echofield.swarmkit.data.delivery.base;

import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSourceOrBuilder;
import io.echofield.swarmkit.wire.collect.MessageCounts;
import io.echofield.swarmkit.wire.collect.RemainingAge;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The receiver's corrections to the summary that a source has reported. */
public final class ReportedSummaries {
  /** Keeps sums over all sources from overflowing. */
  private static final long FILES_MAX = 1L << 40;

  /** The end of the year 9999. */
  private static final long EPOCH_SECONDS_MAX = 253_402_300_799L;

  private ReportedSummaries() {}

  /** Returns an untrusted summary with printable texts, and at most one loss for each cause. */
  static SourceSummary.Builder sanitised(SourceSummary summary) {
    SourceSummary.Builder shown =
        summary.toBuilder()
            .clearFaults()
            .clearLosses()
            .setTooLarge(SourceFaults.printable(summary.getTooLarge()));
    if (summary.hasUnknownPieces()) {
      shown.getUnknownPiecesBuilder().clearFiles();
    }
    if (summary.hasMessages()) {
      shown
          .getMessagesBuilder()
          .setTooLargeTopic(SourceFaults.printable(summary.getMessages().getTooLargeTopic()))
          .setNotSubscribed(SourceFaults.printable(summary.getMessages().getNotSubscribed()));
    }
    for (SourceFault fault : summary.getFaultsList()) {
      shown.addFaults(fault.toBuilder().setDetail(SourceFaults.printable(fault.getDetail())));
    }
    Map<FileLoss.Cause, FileLoss> byCause = new EnumMap<>(FileLoss.Cause.class);
    for (FileLoss loss : summary.getLossesList()) {
      if (loss.getFiles() > 0 && loss.getCause() != FileLoss.Cause.NONE) {
        byCause.merge(
            loss.getCause(),
            bounded(loss),
            (one, other) -> other.getFiles() > one.getFiles() ? other : one);
      }
    }
    shown.addAllLosses(byCause.values());
    return summary.getHold() == CollectHold.OUT_OF_STEP ? shown.clearHold() : shown;
  }

  /** Returns what is kept of a removed source: its losses, and its counts of messages. */
  static SourceSummary.Builder ofRetired(SourceReport last, KnownSource before) {
    SourceSummary.Builder summary =
        SourceSummary.newBuilder().addAllLosses(last.getSummary().getLossesList());
    if (last.getSummary().hasRetraction()) {
      summary.setRetraction(last.getSummary().getRetraction());
    }
    // A name may have served both kinds. Only the earlier reports show which was the last.
    SourceKind kind =
        before.hasSummary() ? SourceKind.of(before.getSummary()) : SourceKind.of(last);
    if (kind == SourceKind.MESSAGES) {
      MessageCounts counts =
          last.hasFinalMessages() ? last.getFinalMessages() : before.getSummary().getMessages();
      summary.setMessages(counts.toBuilder().clearNotSubscribed());
    }
    return sanitised(summary.build());
  }

  static FileLoss bounded(FileLoss loss) {
    long earliest = Math.clamp(loss.getEarliest(), 0, EPOCH_SECONDS_MAX);
    return loss.toBuilder()
        .setFiles(Math.min(FILES_MAX, loss.getFiles()))
        .setDoubtful(Math.clamp(loss.getDoubtful(), 0, FILES_MAX))
        .setEarliest(earliest)
        .setLatest(Math.max(earliest, Math.min(EPOCH_SECONDS_MAX, loss.getLatest())))
        .build();
  }

  /**
   * Keeps a late report from taking back dropped messages. Its numbers show that without a clock.
   */
  static void keepDrops(SourceSummary.Builder summary, SourceSummary before, boolean outdated) {
    MessageCounts known = before.getMessages();
    if (summary.hasMessages()
        && summary.getMessages().getDropped() < known.getDropped()
        && (outdated || summary.getMessages().getEnd() <= known.getEnd())) {
      summary
          .getMessagesBuilder()
          .setDropped(known.getDropped())
          .setTooLargeTopic(known.getTooLargeTopic())
          .clearOverflows()
          .addAllOverflows(known.getOverflowsList());
    }
  }

  /** Keeps the dropped messages that a restored or reinstalled station no longer counts. */
  static void followDrops(KnownSource.Builder known, KnownSource before) {
    long now = known.getSummary().getMessages().getDropped();
    long last = before.getSummary().getMessages().getDropped();
    if (!known.getSummary().hasMessages()) {
      known.clearForgottenDrops().clearDroppedBefore();
      return;
    }
    long forgotten = before.getForgottenDrops() + Math.max(0, last - now);
    if (before.getDroppedBefore() > 0 && now >= before.getDroppedBefore()) {
      forgotten -= before.getDroppedBefore() - last;
    }
    known
        .setForgottenDrops(Math.clamp(forgotten, 0, FILES_MAX))
        .setDroppedBefore(now < last ? Math.max(last, before.getDroppedBefore()) : 0);
  }

  /** What is kept of a station that is no longer a member has no report. */
  public static boolean isOfRemovedStation(KnownSource known) {
    return known.getRetired() && known.getReported() == 0;
  }

  /** The summary keeps this hold until the next report, while the receiver's own may change. */
  public static boolean isOutOfStep(KnownSourceOrBuilder known) {
    return known.getSummary().getHold() == CollectHold.OUT_OF_STEP;
  }

  /** Gives a summary the age of the data that has not arrived with it. */
  public static void setAge(SourceSummary.Builder summary, RemainingAge age) {
    long seconds = Math.max(0, Math.min(age.getSeconds(), summary.getOldestAgeSeconds()));
    clearLateness(
        summary.setOldestAgeSeconds(seconds).setEarliestWaiting(age.getEarliestWaiting()));
    if (age.getLate()) {
      summary.addFaults(SourceFaults.of(SourceFault.Kind.LATE, seconds, ""));
    }
  }

  /** Removes what no longer applies when nothing waits. */
  static void clearDelay(SourceSummary.Builder summary) {
    clearLateness(summary);
    if (summary.getHold() != CollectHold.OUT_OF_STEP) {
      summary.clearHold().clearTooLarge();
    }
  }

  private static void clearLateness(SourceSummary.Builder summary) {
    List<SourceFault> faults =
        summary.getFaultsList().stream()
            .filter(fault -> fault.getKind() != SourceFault.Kind.LATE)
            .toList();
    summary.clearFaults().addAllFaults(faults);
  }
}
