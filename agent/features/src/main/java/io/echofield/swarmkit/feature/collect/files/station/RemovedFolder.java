package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.delivery.FileLosses;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.DeliveredRanges;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Mark;
import io.echofield.swarmkit.wire.collect.DeliveredRange;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Reads what a removed source has lost and delivered. It applies no receipts any more, so the
 * receiver must count for itself what a restore has taken.
 */
public final class RemovedFolder {
  private RemovedFolder() {}

  /**
   * Returns the report of a source that does not run; an empty one if it has no such records.
   *
   * @param collectedFolders those of the other sources. They send the remaining files again.
   */
  public static SourceReport.Builder report(FileTree state, Set<String> collectedFolders)
      throws IOException {
    SourceReport.Builder report = SourceReport.newBuilder();
    Optional<LossRecord> saved = LossRecord.openSaved(state);
    if (saved.isPresent()) {
      saved.get().describe(report.getSummaryBuilder());
      report.addAllLostHashes(saved.get().lostHashes());
      try {
        report.addAllDelivered(
            delivered(state, saved.get(), saved.get().checkRenamed(collectedFolders)));
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
    return report;
  }

  private static List<DeliveredRange> delivered(
      FileTree state, LossRecord losses, boolean isRenamed) throws IOException {
    // They all lead to the present branch, so their numbers alone order them.
    DeliveredRanges ranges =
        new DeliveredRanges(
            losses.delivered().stream()
                .map(range -> range.toBuilder().clearBranch().build())
                .toList());
    long confirmed = new CheckpointFile(state).confirmed().getNumber();
    BiPredicate<FileIndex.Key, TrackedFile> counted = losses.counted();
    try (FileIndex index = new FileIndex(state)) {
      index.forEach((key, file) -> {
        if (0 < file.homePiece()
            && file.homePiece() <= confirmed
            && (!isRenamed || file.is(Mark.MISSING))
            && !counted.test(key, file)) {
          ranges.add(0, file.homePiece(), FileLosses.ofFile(file.seen().modifiedSeconds()));
          ranges.compact(DeliveredRanges.IN_NOTE_MAX);
        }
      });
    }
    ranges.compact(DeliveredRanges.IN_NOTE_MAX);
    return ranges.all();
  }
}
