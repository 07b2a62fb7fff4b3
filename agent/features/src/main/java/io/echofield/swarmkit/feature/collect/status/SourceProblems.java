package io.echofield.swarmkit.feature.collect.status;

import io.echofield.swarmkit.core.health.CollectReading;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.RowStatus;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Derives the problems of a source from its summary. Has no side effects. */
public final class SourceProblems {
  private SourceProblems() {}

  /** Returns the problems of a source, the most fundamental first, each with its detail or "". */
  static Map<CollectReading, String> of(KnownSource source) {
    Map<CollectReading, String> found = new EnumMap<>(CollectReading.class);
    for (SourceFault fault : source.getSummary().getFaultsList()) {
      kind(fault).ifPresent(kind -> found.put(kind, fault.getDetail()));
    }
    CollectHold hold = hold(source);
    if (hold == CollectHold.QUOTA_REACHED) {
      found.put(CollectReading.QUOTA, holdDetail(source));
    }
    // A delay is no further problem if its cause is one already.
    boolean explained =
        hold == CollectHold.QUOTA_REACHED
            || (hold == CollectHold.NOT_HELD
                && (found.containsKey(CollectReading.UNREADABLE)
                    || found.containsKey(CollectReading.UNSENDABLE)));
    if (explained) {
      found.remove(CollectReading.LATE);
    } else {
      found.replace(CollectReading.LATE, text(hold));
    }
    return found;
  }

  /** Returns the receiver's reason for a hold, after the file that it concerns. */
  static String holdDetail(KnownSource source) {
    String file = tooLarge(source);
    return file.isEmpty()
        ? source.getHoldDetail()
        : file + Texts.afterColon(source.getHoldDetail());
  }

  /** Names the file that waits for room while others pass; empty if there is none. */
  static String tooLarge(KnownSource source) {
    String path = source.getSummary().getTooLarge();
    return path.isEmpty() ? "" : SourceFaults.printable(path) + " does not fit";
  }

  /** Returns why data does not move. The receiver's answer is newer than the source's report. */
  public static CollectHold hold(KnownSource source) {
    if (source.getHold() == CollectHold.NOT_HELD && !rows(source).getFailure().isEmpty()) {
      return CollectHold.RECEIVER_FAILED;
    }
    return source.getHold() == CollectHold.NOT_HELD
        ? source.getSummary().getHold()
        : source.getHold();
  }

  /** Returns the state of a source's CSV files. A folder may have taken over its name. */
  static RowStatus rows(KnownSource source) {
    return source.getSummary().hasMessages() ? source.getRows() : RowStatus.getDefaultInstance();
  }

  /** Returns how many messages were refused, or dropped and not brought by a carrier after all. */
  static long droppedMessages(KnownSource source) {
    if (!source.getSummary().hasMessages()) {
      return 0;
    }
    long dropped = source.getSummary().getMessages().getDropped() + source.getForgottenDrops();
    return Math.max(0, dropped - source.getRows().getRecovered()) + source.getRefusedMessages();
  }

  private static Optional<CollectReading> kind(SourceFault fault) {
    return switch (fault.getKind()) {
      case NOT_MOUNTED -> Optional.of(CollectReading.NOT_MOUNTED);
      case NO_FOLDER -> Optional.of(CollectReading.NO_FOLDER);
      case UNREADABLE -> Optional.of(CollectReading.UNREADABLE);
      case UNSENDABLE -> Optional.of(CollectReading.UNSENDABLE);
      case UNDELETABLE -> Optional.of(CollectReading.UNDELETABLE);
      case NOT_RECORDED -> Optional.of(CollectReading.NOT_RECORDED);
      case HUNG -> Optional.of(CollectReading.HUNG);
      case LATE -> Optional.of(CollectReading.LATE);
      case SILENT -> Optional.of(CollectReading.SILENT);
      case NO_BROKER -> Optional.of(CollectReading.NO_BROKER);
      case SPOOL_FULL -> Optional.of(CollectReading.SPOOL_FULL);
      case DISK_FULL -> Optional.of(CollectReading.DISK_FULL);
      case DROPPED -> Optional.of(CollectReading.DROPPED);
      case OTHER, UNRECOGNIZED -> Optional.empty();
    };
  }

  /** Returns a hold in a few words; empty if there is none. */
  static String text(CollectHold hold) {
    return switch (hold) {
      case NOT_HELD, UNRECOGNIZED -> "";
      case NO_ROUTE -> "no link to the base";
      case NO_ANSWER -> "the base does not answer";
      case METERED -> "the link is metered";
      case BUDGET -> "the link's budget is too small";
      case QUOTA_REACHED -> CollectReading.QUOTA.text();
      case RECEIVER_FULL -> "the base's disk is full";
      case RECEIVER_FAILED -> "the base cannot store files";
      case DISK_ABSENT -> "its files are on a disk that is not mounted";
      case OUT_OF_STEP -> "unconfirmed until a carrier has been to the station and back";
      case NOT_PUBLISHED -> "the base cannot publish messages";
    };
  }
}
