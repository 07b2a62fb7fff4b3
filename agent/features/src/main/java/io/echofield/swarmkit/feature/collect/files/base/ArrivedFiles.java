package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.delivery.FileLosses;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.FoundFiles;
import io.echofield.swarmkit.data.delivery.base.ReportedSummaries;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.feature.collect.files.DeliveredRanges;
import io.echofield.swarmkit.wire.collect.Arrival;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.UnknownPieces;
import io.echofield.swarmkit.wire.collect.Unreturned;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Accounts for the files that a source has delivered, where the source itself may have forgotten
 * them. Not thread-safe.
 */
final class ArrivedFiles {
  /** The catalogue is read once for this many files. */
  private static final int BATCH_FILES = 16_384;

  /** With one of these, a source does not know what waits. */
  private static final Set<SourceFault.Kind> BLINDING =
      Set.of(
          SourceFault.Kind.NOT_MOUNTED,
          SourceFault.Kind.NO_FOLDER,
          SourceFault.Kind.NOT_RECORDED,
          SourceFault.Kind.HUNG);

  private final SourceKey key;
  private final ArrivalLog log;
  private final SourceInbox inbox;
  private final SourceRegistry registry;
  private int rewinds;

  // The latest count, which reads the whole log, and what it has relied on.
  private FileLoss missing = FileLoss.getDefaultInstance();
  private List<Long> listedAsDeleted = List.of();
  private boolean isStale = true;

  ArrivedFiles(SourceKey key, ArrivalLog log, SourceInbox inbox, SourceRegistry registry) {
    this.key = key;
    this.log = log;
    this.inbox = inbox;
    this.registry = registry;
  }

  /** See {@link ArrivalLog#add}. */
  void add(long position, long piece, List<FileSegment> segments) {
    isStale |=
        missing.getFiles() > 0
            && segments.stream()
                .anyMatch(one ->
                    TimeUnit.NANOSECONDS.toSeconds(one.getModified()) <= missing.getLatest());
    try {
      int before = rewinds;
      rewinds = log.add(position, piece, segments);
      isStale |= rewinds != before;
    } catch (IOException e) {
      // These files are then counted only if their source remembers them.
    }
  }

  /**
   * Notices a source that has forgotten files. Any other counts better than the receiver, which
   * does not recognise a file that has been both changed and renamed.
   */
  void onReport(SourceReport report) throws IOException {
    long position = inbox.position().getNumber();
    KnownSource known = registry.get(key);
    if (!known.getForgetful()) {
      long lastLogged = lastLoggedPiece();
      boolean isOfFormerRelease = report.getFailuresKnownBefore() == 0;
      boolean hasJoinedAgain = (lastLogged > 0 || hasCount(known)) && known.getArrivedBytes() == 0;
      // With carriers, pieces run ahead of reports. Their order shows a restore instead.
      boolean haveBothGoneBack =
          !report.hasOrder()
              && !report.getOffer().getFixed()
              && Math.max(position, report.getConfirmed().getNumber()) < lastLogged;
      // But that order misses a backup of the run that reported last.
      boolean hasForgottenPieces =
          report.getRemainingCount() > 0
              && position < lastLogged
              && report.getRemainingList().stream().allMatch(age -> age.getPiece() < lastLogged);
      if (isOfFormerRelease
          || hasForgottenPieces
          || hasJoinedAgain
          || haveBothGoneBack
          || report.getSummary().hasUnknownPieces()) {
        registry.recordForgetful(key);
      }
    }
    add(position, position, List.of());
  }

  /** Takes note of a source whose position does not fit, as when a newer backup is put back. */
  void onOutOfStep() {
    isStale = true;
  }

  /** Whether the collected folder lacks pieces, and no report has come since it lost them. */
  boolean hasGoneBack() throws IOException {
    return inbox.position().getNumber() < lastLoggedPiece();
  }

  private long lastLoggedPiece() {
    try {
      return log.lastPiece();
    } catch (IOException e) {
      return 0;
    }
  }

  /**
   * Records which files the collected folder has lost, after a report of a source that is in step.
   * Each file that waits may be one of them, and is not counted yet.
   */
  void countUnreturned() throws IOException {
    KnownSource known = registry.get(key);
    if (rewinds > 0
        && known.getForgetful()
        && !ReportedSummaries.isOutOfStep(known)
        && !isBlind(known.getSummary())) {
      count(known, known.getSummary().getWaitingFiles());
    }
  }

  /** Records which files the collected folder has lost of a station that will not report again. */
  void countOfRemovedStation() throws IOException {
    KnownSource last = registry.get(key).getAtRemoval();
    if (hasGoneBack() || ReportedSummaries.isOutOfStep(last) || hasCount(last)) {
      long position = inbox.position().getNumber();
      add(position, position, List.of());
      count(last, 0);
    }
  }

  private static boolean hasCount(KnownSource known) {
    return known.getUnreturned().getLoss().getFiles() > 0;
  }

  private void count(KnownSource known, long waiting) throws IOException {
    long position = inbox.position().getNumber();
    long told = known.getUnreturned().getLoss().getFiles();
    List<Long> listed = FoundFiles.missing(known);
    if (!isStale && missing.getFiles() - waiting <= told && listed.equals(listedAsDeleted)) {
      return;
    }
    Count count = new Count(listed, known.getUnreturned().getDeletedHashesList());
    try {
      log.forEachFile(position, count::visit);
    } catch (IOException e) {
      // The last count stays, and the next report leads to another attempt.
      return;
    }
    count.endBatch();
    missing = count.loss;
    listedAsDeleted = listed;
    isStale = false;
    long certain = Math.min(missing.getFiles(), Math.max(told, missing.getFiles() - waiting));
    registry.recordUnreturned(
        key,
        Unreturned.newBuilder()
            .setLoss(missing.toBuilder().setFiles(certain))
            .addAllDeletedHashes(count.deletedHashes)
            .build());
  }

  private static boolean isBlind(SourceSummary summary) {
    return summary.getHold() == CollectHold.DISK_ABSENT
        || summary.getFaultsList().stream().map(SourceFault::getKind).anyMatch(BLINDING::contains);
  }

  /** One pass over the log. */
  private final class Count {
    private final Set<Long> deleted = new HashSet<>();
    private final List<Lost> batch = new ArrayList<>();
    private final List<Long> deletedHashes = new ArrayList<>();
    private FileLoss loss = FileLoss.getDefaultInstance();

    private record Lost(Arrival file, FileLoss.Cause cause) {}

    Count(List<Long> listed, List<Long> listedEarlier) {
      deleted.addAll(listed);
      deleted.addAll(listedEarlier);
    }

    void visit(Arrival file, long lowestPosition) {
      if (lowestPosition < file.getPiece()) {
        batch.add(
            new Lost(
                file, lowestPosition > 0 ? FileLoss.Cause.RESTORED : FileLoss.Cause.FORMER_DISK));
      }
      if (batch.size() == BATCH_FILES) {
        endBatch();
      }
    }

    /** The catalogue shows what has come back with a newer backup, or under another name. */
    void endBatch() {
      Set<Long> present =
          inbox.catalogue().arrived(batch.stream().map(lost -> lost.file().getHash()).toList());
      batch.removeIf(lost -> present.contains(lost.file().getHash()));
      for (Lost lost : batch) {
        Arrival file = lost.file();
        if (deleted.contains(file.getHash())) {
          deletedHashes.add(file.getHash());
        } else if (deleted.contains(file.getSightingHash())) {
          deletedHashes.add(file.getSightingHash());
        } else {
          // A file that was growing may have come again under another name.
          FileLoss one =
              FileLosses.ofFile(file.getModified()).toBuilder()
                  .setCause(lost.cause())
                  .setEstimated(file.getKind() == Arrival.Kind.GROWN)
                  .build();
          // The newest file comes first, and its cause stays.
          loss = loss.getFiles() == 0 ? one : FileLosses.sum(one, loss);
        }
      }
      batch.clear();
    }
  }

  /** Returns the files of some pieces that have neither come again nor been counted as deleted. */
  UnknownPieces describe(UnknownPieces asked) throws IOException {
    Set<Long> deleted = Set.copyOf(registry.get(key).getLostHashesList());
    DeliveredRanges ranges = new DeliveredRanges(List.of());
    log.forEachFile(
        inbox.position().getNumber(),
        (file, lowestPosition) -> {
          if (asked.getFirst() <= file.getPiece()
              && file.getPiece() <= Math.min(asked.getLast(), lowestPosition)
              && !deleted.contains(file.getHash())
              && !deleted.contains(file.getSightingHash())) {
            ranges.add(0, file.getPiece(), FileLosses.ofFile(file.getModified()));
            ranges.compact(DeliveredRanges.IN_NOTE_MAX);
          }
        });
    return asked.toBuilder().clearFiles().addAllFiles(ranges.all()).build();
  }
}
