package io.echofield.swarmkit.feature.collect.files.base;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.ReportedSummaries;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceRecord;
import io.echofield.swarmkit.wire.collect.RemainingAge;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes the pieces that come with a carried report off its backlog, each only once and only as far
 * as it is stored. Not thread-safe.
 */
final class ReportedBacklog {
  private final SourceKey key;
  private final SourceRegistry registry;

  /** Empty if the report came before this process started. */
  private Optional<StreamPosition> lastCounted = Optional.empty();

  private List<RemainingAge> ages = List.of();
  private long reportMillis;

  /** What has been counted of the pieces that are not stored whole. */
  private final Map<ByteString, PieceRecord> missedById = new HashMap<>();

  private long grownFiles;

  ReportedBacklog(SourceKey key, SourceRegistry registry) {
    this.key = key;
    this.registry = registry;
  }

  void onReport(SourceReport report, long loadedMillis) {
    lastCounted = Optional.of(report.getConfirmed());
    ages = report.getRemainingList();
    reportMillis = loadedMillis;
  }

  /** Whether a piece is the next one of the report, and not left over from an earlier stream. */
  boolean isNext(PieceOffer offer, Parcel parcel) {
    long after = offer.getAfter().getNumber();
    boolean isLeftOver =
        !ages.isEmpty()
            && parcel.loadedMillis() < reportMillis
            && ages.stream().allMatch(age -> age.getPiece() <= after);
    return !isLeftOver
        && after == registry.get(key).getCarried().getCounted()
        && lastCounted.map(offer.getAfter()::equals).orElse(true);
  }

  void count(PieceOffer offer, Parcel parcel, PieceRecord stored) {
    PieceRecord before = missedById.remove(offer.getId());
    if (before == null) {
      if (!isNext(offer, parcel)) {
        return;
      }
      before = PieceLog.missed(offer);
      lastCounted = Optional.of(PieceFormat.positionOf(offer));
    }
    PieceRecord after =
        stored.toBuilder()
            .setFiles(Math.max(stored.getFiles(), before.getFiles()))
            .setBytes(Math.max(stored.getBytes(), before.getBytes()))
            .build();
    if (after.getState() == PieceRecord.State.MISSED) {
      missedById.put(offer.getId(), after);
    }
    long newFiles =
        Math.min(offer.getFiles(), after.getFiles())
            - (long) Math.min(offer.getFiles(), before.getFiles());
    long bytes = (long) after.getBytes() - before.getBytes();
    grownFiles += after.getFiles() - newFiles - before.getFiles();
    long number = lastCounted.orElseThrow().getNumber();
    registry.recordCarriedPiece(key, number, summary -> subtract(summary, newFiles, bytes, number));
  }

  private void subtract(SourceSummary.Builder summary, long newFiles, long bytes, long number) {
    summary.setWaitingBytes(Math.max(0, summary.getWaitingBytes() - bytes));
    long files = summary.getWaitingFiles() - newFiles;
    if (summary.getWaitingBytes() > 0 || !missedById.isEmpty()) {
      summary.setWaitingFiles(Math.max(1, files));
    } else {
      // A source counts a grown file only until it is packed, or while nothing else waits.
      summary.setWaitingFiles(Math.max(0, files - grownFiles));
    }
    for (RemainingAge age : ages) {
      if (age.getPiece() == number && missedById.isEmpty()) {
        ReportedSummaries.setAge(summary, age);
      }
    }
  }
}
