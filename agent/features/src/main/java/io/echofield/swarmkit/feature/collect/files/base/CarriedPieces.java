package io.echofield.swarmkit.feature.collect.files.base;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.FoundFiles;
import io.echofield.swarmkit.data.delivery.base.ReportedSummaries;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.files.KnownFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceRecord;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Decides what becomes of one source's parcels, from one carried report to the next. The next piece
 * is stored, a duplicate is dropped unread, and any other is salvaged, because it may be the only
 * copy. Not thread-safe.
 */
final class CarriedPieces {
  /** Pause before a refused piece is read again although there is no more room than before. */
  private static final long RETRY_MILLIS = 3_600_000;

  private final SourceKey key;
  private final PieceStore store;
  private final SourceRegistry registry;
  private final LongSupplier clock;
  private final ReportedBacklog backlog;
  private final Map<ByteString, Attempt> keptById = new HashMap<>();
  private long confirmedNumber;
  private boolean isOutdated;
  private boolean isCurrent;

  /** Why pieces stay on their carrier while later ones pass. */
  private Optional<NoRoomException> noRoom = Optional.empty();

  /** The conditions under which a piece could not be salvaged. */
  private record Attempt(boolean fitted, long roomBytes, long millis) {
    /** For a piece that only waits for the one before it. */
    static final Attempt NONE = new Attempt(false, -1, 0);
  }

  CarriedPieces(SourceKey key, PieceStore store, SourceRegistry registry, LongSupplier clock) {
    this.key = key;
    this.store = store;
    this.registry = registry;
    this.clock = clock;
    this.backlog = new ReportedBacklog(key, registry);
  }

  /** {@code outdated} says that a later report has come before this one. */
  void onReport(SourceReport report, Parcel parcel, boolean outdated) throws IOException {
    backlog.onReport(report, parcel.loadedMillis());
    confirmedNumber = report.getConfirmed().getNumber();
    isOutdated = outdated;
    isCurrent = !outdated;
    if (isCurrent) {
      store.arrived(key).onReport(report);
    }
    long position = store.inbox(key).position().getNumber();
    // A source that is behind has unconfirmed pieces, unless it has forgotten them.
    boolean hasForgotten = confirmedNumber < position && report.getSummary().getWaitingFiles() == 0;
    if (confirmedNumber > position
        || (!outdated
            && (hasForgotten
                || reliesOnFailedPiece(report)
                || store.contradicts(key, report.getConfirmed())))) {
      registry.recordOutOfStep(key);
    }
  }

  /** Counts what the collected folder has lost, if the source's latest backlog is known. */
  void countUnreturned() throws IOException {
    if (isCurrent) {
      store.arrived(key).countUnreturned();
    }
  }

  /** A receipt from before a restore may have confirmed a piece that has failed since. */
  private boolean reliesOnFailedPiece(SourceReport report) throws IOException {
    KnownFailures known = KnownFailures.of(report);
    return store.failures(key).stream()
        .anyMatch(failure -> !known.contains(failure) && failure.getLast() <= confirmedNumber);
  }

  /** Whether the source's hold concerns only pieces that the receiver has moved past. */
  boolean letsOthersPass() {
    return noRoom.isPresent();
  }

  Cargo.Need need(Parcel parcel) {
    try {
      return need(PieceFormat.offerOf(parcel).orElseThrow(), parcel);
    } catch (IOException e) {
      onError(e);
      return Cargo.Need.LATER;
    }
  }

  private Cargo.Need need(PieceOffer offer, Parcel parcel) throws IOException {
    if (store.follows(key, offer)
        && (offer.getSkip() || store.admitOrPass(key, offer).isPresent())) {
      return Cargo.Need.NOW;
    }
    if (showsMismatch(offer, parcel)) {
      registry.recordOutOfStep(key);
    }
    Optional<PieceRecord> stored =
        store.findStored(key, offer).or(() -> store.findSalvaged(key, offer));
    backlog.count(offer, parcel, stored.orElse(PieceLog.missed(offer)));
    if (stored.isPresent() || !PieceFormat.hasContent(offer, parcel)) {
      return Cargo.Need.NEVER;
    }
    if (offer.getContinues() && keptById.containsKey(offer.getAfter().getPiece())) {
      keptById.put(offer.getId(), Attempt.NONE);
      return Cargo.Need.KEEP;
    }
    store.inbox(key).requireWritable();
    return isWorthReading(offer) ? Cargo.Need.NOW : Cargo.Need.KEEP;
  }

  /** Whether a piece that does not follow the position belongs to another stream than that. */
  private boolean showsMismatch(PieceOffer offer, Parcel parcel) throws IOException {
    StreamPosition piece = PieceFormat.positionOf(offer);
    KnownSource known = registry.get(key);
    if (store.hasPassed(key, piece)) {
      return false;
    } else if (known.getReported() == 0) {
      return true;
    }
    // A source numbers its pieces from 1 again for a new base, whose folder may be restored.
    boolean isNewBase = piece.getNumber() == 1 && known.getArrivedBytes() == 0;
    return !isOutdated
        && backlog.isNext(offer, parcel)
        && (isNewBase || store.contradicts(key, piece));
  }

  private boolean isWorthReading(PieceOffer offer) throws IOException {
    Attempt last = keptById.getOrDefault(offer.getId(), Attempt.NONE);
    Attempt now = attempt(offer);
    return now.roomBytes() > last.roomBytes()
        || (now.fitted() && (!last.fitted() || now.millis() - last.millis() >= RETRY_MILLIS));
  }

  private Attempt attempt(PieceOffer offer) throws IOException {
    StationQuota quota = store.quota(key);
    return new Attempt(
        quota.lackOfRoom(offer).isEmpty(), quota.pieceRoomBytes(), clock.getAsLong());
  }

  /** See {@link FileSink#unload}. */
  boolean unload(Parcel parcel, Optional<Manifest.Content> content) {
    PieceOffer offer = PieceFormat.offerOf(parcel).orElseThrow();
    try {
      keptById.remove(offer.getId());
      if (!offer.getSkip() && content.isPresent()) {
        storeOrSalvage(offer, parcel, content.get());
      } else {
        skip(offer, parcel, PieceFormat.hasContent(offer, parcel) ? content : Optional.empty());
      }
      noRoom = noRoom.filter(cause -> !keptById.isEmpty());
      noRoom.ifPresentOrElse(
          cause -> store.recordError(key, cause),
          () -> registry.recordHold(key, CollectHold.NOT_HELD, ""));
      return !keptById.containsKey(offer.getId());
    } catch (IOException e) {
      onError(e);
      return false;
    }
  }

  /** Moves past a piece, and stores the files that have come with its skip. */
  private void skip(PieceOffer offer, Parcel parcel, Optional<Manifest.Content> rest)
      throws IOException {
    if (store.follows(key, offer)) {
      store.skip(key, offer);
      backlog.count(offer, parcel, PieceLog.missed(offer));
    }
    Optional<PieceHeader> header =
        rest.isPresent() ? PieceStore.headerOf(offer, rest.get()) : Optional.empty();
    if (header.isPresent()) {
      salvage(offer, parcel, header.get(), rest.get());
    }
  }

  private void storeOrSalvage(PieceOffer offer, Parcel parcel, Manifest.Content content)
      throws IOException {
    Optional<PieceHeader> header = PieceStore.headerOf(offer, content);
    if (header.isEmpty()) {
      return;
    }
    Optional<PieceRecord> stored = store.findStored(key, offer);
    if (store.follows(key, offer)) {
      PieceStore.Outcome outcome = store.store(key, offer, header.get(), content);
      backlog.count(offer, parcel, outcome.record());
      if (!outcome.refused()) {
        return;
      }
    } else if (stored.isPresent()) {
      // Another carrier has brought it meanwhile.
      backlog.count(offer, parcel, stored.get());
      return;
    }
    salvage(offer, parcel, header.get(), content);
  }

  private void salvage(
      PieceOffer offer, Parcel parcel, PieceHeader header, Manifest.Content content)
      throws IOException {
    PieceStore.Salvage salvage = store.salvage(key, offer, header, content);
    backlog.count(offer, parcel, salvage.record());
    // Unless it only waits for room, the rest of a file is useless without its beginning, and a
    // skipped piece does not contain what is missing.
    List<FileSegment> storable =
        salvage.missing().stream()
            .filter(segment ->
                salvage.noRoom().isPresent() || (segment.getOffset() == 0 && !offer.getSkip()))
            .toList();
    // A file that changed while it was packed will never match its hash.
    if (salvage.refused() && !storable.isEmpty() && mayBeOnlyCopy(offer, storable)) {
      keptById.put(offer.getId(), attempt(offer));
      noRoom = salvage.noRoom().or(() -> noRoom);
    }
  }

  /**
   * A source that knows of a failure packs those files again, or reports them as lost. Keeping the
   * others would add a copy to the carrier with each journey.
   */
  private boolean mayBeOnlyCopy(PieceOffer offer, List<FileSegment> segments) throws IOException {
    StreamPosition piece = PieceFormat.positionOf(offer);
    KnownSource known = registry.get(key);
    return piece.getNumber() > confirmedNumber
        || ReportedSummaries.isOutOfStep(known)
        || !store.hasPassed(key, piece)
        || segments.stream()
            .anyMatch(
                segment -> FoundFiles.mayBeLost(known, PieceFormat.hashPrefix(segment.getHash())));
  }

  private void onError(IOException error) {
    noRoom = Optional.empty();
    store.recordError(key, error);
  }
}
