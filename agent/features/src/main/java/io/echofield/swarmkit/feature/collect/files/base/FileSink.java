package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.NoteCodec;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.base.ReportedSummaries;
import io.echofield.swarmkit.data.delivery.base.Sink;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.collect.files.DeliveredRanges;
import io.echofield.swarmkit.feature.collect.files.KnownFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.UnknownPieces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Stores the pieces of all folders in order, and signs only for synced data. */
public final class FileSink implements Sink {
  private static final long RETRY_MILLIS = 60_000;

  private final FileTree tree;
  private final FileTree arrivalLogs;
  private final PieceStore store;
  private final SourceRegistry registry;
  private final LongSupplier clock;
  private final Map<SourceKey, CarriedPieces> carriedBySource = new HashMap<>();
  private boolean hasCheckedPositions;

  /** {@code tree} is the collected folder, and {@code arrivalLogs} a part of the data folder. */
  public FileSink(
      FileTree tree,
      FileTree arrivalLogs,
      Supplier<Optional<Long>> quotaBytes,
      SourceRegistry registry,
      LongSupplier clock) {
    this.tree = tree;
    this.arrivalLogs = arrivalLogs;
    this.store = new PieceStore(tree, arrivalLogs, quotaBytes, registry, clock);
    this.registry = registry;
    this.clock = clock;
  }

  @Override
  public boolean isValid(SourceReport report) {
    return !report.hasOffer() || NoteCodec.isValid(report.getOffer(), PieceFormat.BYTES_MAX);
  }

  @Override
  public boolean isValid(Parcel parcel) {
    return PieceFormat.offerOf(parcel).isPresent();
  }

  @Override
  public boolean isInStep(SourceKey key, SourceReport report) {
    try {
      return report.getConfirmed().equals(store.inbox(key).position());
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public Optional<CollectNote.Builder> onReport(
      SourceKey key, SourceReport report, Fetcher fetcher) {
    try {
      return consider(key, report, fetcher).map(receipt -> answer(key, receipt));
    } catch (IOException e) {
      return Optional.of(refuse(key, e));
    }
  }

  /** Starts fetching the offered piece, or returns a receipt with the reason for declining it. */
  private Optional<PieceReceipt.Builder> consider(
      SourceKey key, SourceReport report, Fetcher fetcher) throws IOException {
    PieceOffer offer = report.getOffer();
    takeNoteOf(key, report);
    store.arrived(key).onReport(report);
    boolean isInStep = isInStep(key, report);
    if (report.getSummary().getWaitingFiles() == 0 && !isInStep) {
      registry.recordOutOfStep(key);
    }
    if (!report.hasOffer() && isInStep) {
      store.arrived(key).countUnreturned();
    }
    if (!report.hasOffer()
        && report.getSummary().getWaitingFiles() == 0
        && report.getSummary().getFaultsCount() == 0) {
      // A file that had begun to arrive may have been deleted on the station.
      tree.delete(store.inbox(key).partialPath());
    }
    if (!report.hasOffer() || !store.follows(key, offer)) {
      // This also answers a repeated offer of the last stored piece.
      return Optional.of(PieceReceipt.newBuilder());
    } else if (offer.getSkip()) {
      fetcher.stop();
      store.skip(key, offer);
      return Optional.of(PieceReceipt.newBuilder());
    } else if (fetcher.resume()) {
      return Optional.empty();
    }
    store.dropUnfinishedFile(key, offer);
    long room = store.quota(key).pieceRoomBytes();
    if (!offer.getFixed() && offer.getSize() > room && room >= PieceFormat.USEFUL_ROOM_BYTES) {
      return Optional.of(PieceReceipt.newBuilder().setDiscard(true));
    }
    Optional<Path> folder = store.admitOrPass(key, offer);
    folder.ifPresentOrElse(path -> fetcher.start(offer, path), fetcher::stop);
    return folder.isPresent() ? Optional.empty() : Optional.of(PieceReceipt.newBuilder());
  }

  private void takeNoteOf(SourceKey key, SourceReport report) throws IOException {
    SourceInbox inbox = store.inbox(key);
    recoverUnpacking(key);

    if (store.hasPassed(key, report.getConfirmed())) {
      inbox.failures().joinThrough(report.getConfirmed().getNumber(), KnownFailures.of(report));
    } else {
      store.arrived(key).onOutOfStep();
    }
    store.lostFiles(key).search(report.getLostHashesCount() > 0);
    if (report.getSummary().getWaitingFiles() == 0
        && report.getSummary().getLossesCount() == 0
        && report.getConfirmed().equals(inbox.position())) {
      inbox.deleteLatePartials();
    }
  }

  private void recoverUnpacking(SourceKey key) {
    new UnpackJournal(tree, store.inbox(key), store.quota(key)).recover();
  }

  @Override
  public CollectNote.Builder onFetched(
      SourceKey key, SourceReport report, PieceTransport.FetchResult result) {
    try {
      return answer(key, conclude(key, report.getOffer(), result));
    } catch (IOException e) {
      return refuse(key, e);
    }
  }

  private PieceReceipt.Builder conclude(
      SourceKey key, PieceOffer offer, PieceTransport.FetchResult result) throws IOException {
    return switch (result.kind()) {
      case COMPLETE -> storeDownload(key, offer);
      case CHANGED -> PieceReceipt.newBuilder().setDiscard(true).setChanged(true);
      case METERED -> PieceReceipt.newBuilder().setHold(CollectHold.METERED);
      case BUDGET -> PieceReceipt.newBuilder().setHold(CollectHold.BUDGET);
      case FAILED -> {
        store.quota(key).requirePieceRoom(offer);
        throw new IOException(result.detail());
      }
    };
  }

  private PieceReceipt.Builder storeDownload(SourceKey key, PieceOffer offer) throws IOException {
    String path = store.inbox(key).path(PieceTransport.PIECE_FILE);
    PieceReceipt.Builder receipt;
    try (FileTree.Handle piece = tree.openToRead(path)) {
      Optional<PieceHeader> header = PieceStore.headerOf(offer, piece);
      receipt =
          header.isPresent() && store.follows(key, offer)
              ? store.store(key, offer, header.get(), piece).receipt().toBuilder()
              : PieceReceipt.newBuilder().setDiscard(true);
    }
    tree.delete(path);
    return receipt;
  }

  private CollectNote.Builder answer(SourceKey key, PieceReceipt.Builder receipt) {
    registry.recordHold(key, receipt.getHold(), "");
    return withPosition(key, receipt);
  }

  private CollectNote.Builder refuse(SourceKey key, IOException error) {
    return withPosition(key, PieceReceipt.newBuilder().setHold(store.recordError(key, error)));
  }

  private CollectNote.Builder withPosition(SourceKey key, PieceReceipt.Builder receipt) {
    try {
      PieceFailures.addToNote(receipt, store.failures(key));
      receipt
          .setRoomBytes(store.quota(key).pieceRoomBytes())
          .setPosition(store.durablePosition(key));
    } catch (IOException e) {
      receipt.setHold(CollectHold.RECEIVER_FAILED);
    }
    return note(key, receipt);
  }

  private CollectNote.Builder note(SourceKey key, PieceReceipt.Builder receipt) {
    KnownSource known = registry.get(key);
    UnknownPieces asked = known.getSummary().getUnknownPieces();
    try {
      if (known.getSummary().hasUnknownPieces() && !asked.getResending()) {
        receipt.setUnknownPieces(store.arrived(key).describe(asked));
      }
    } catch (IOException e) {
      // The source asks again.
    }
    return CollectNote.newBuilder()
        .setReceipt(receipt.setReusesContent(true).setFoundFiles(known.getFoundFiles()));
  }

  @Override
  public boolean onCarriedReport(
      SourceKey key, SourceReport report, Parcel parcel, boolean outdated) {
    if (carried(key).letsOthersPass()
        || (!outdated && report.getSummary().getWaitingFiles() == 0)) {
      registry.recordHold(key, CollectHold.NOT_HELD, "");
    }
    carriedBySource.remove(key);
    try {
      carried(key).onReport(report, parcel, outdated);
      takeNoteOf(key, report);
      carried(key).countUnreturned();
      return !store.inbox(key).position().equals(report.getConfirmed())
          || ReportedSummaries.isOutOfStep(registry.get(key));
    } catch (IOException e) {
      store.recordError(key, e);
      return false;
    }
  }

  @Override
  public Cargo.Need need(SourceKey key, Parcel parcel) {
    return carried(key).need(parcel);
  }

  private CarriedPieces carried(SourceKey key) {
    return carriedBySource.computeIfAbsent(
        key, _ -> new CarriedPieces(key, store, registry, clock));
  }

  /** Stores a needed piece, or skips it if its content is missing. */
  @Override
  public boolean unload(SourceKey key, Parcel parcel, Optional<Manifest.Content> content) {
    return carried(key).unload(parcel, content);
  }

  @Override
  public void onUnloadedAll(SourceKey key) {
    try {
      carried(key).countUnreturned();
    } catch (IOException e) {
      store.recordError(key, e);
    }
  }

  @Override
  public Optional<CollectNote.Builder> carriedReceipt(KnownSource source) {
    SourceKey key = SourceKey.of(source);
    try {
      PieceReceipt.Builder receipt =
          PieceReceipt.newBuilder()
              .setPosition(store.durablePosition(key))
              .setRoomBytes(store.quota(key).pieceRoomBytes())
              .addAllFailures(store.failures(key));
      if ((source.getHold() == CollectHold.QUOTA_REACHED
              || source.getHold() == CollectHold.RECEIVER_FULL)
          && !carried(key).letsOthersPass()) {
        receipt.setHold(source.getHold());
      }
      return Optional.of(note(key, receipt));
    } catch (IOException e) {
      store.recordError(key, e);
      return Optional.empty();
    }
  }

  /** After a restore, no row may stay "up to date" just because its station is away or dead. */
  @Override
  public long step() {
    if (hasCheckedPositions) {
      return Long.MAX_VALUE;
    }
    try {
      for (KnownSource known : registry.all()) {
        SourceKey key = SourceKey.of(known);
        if (SourceKind.of(known.getSummary()) != SourceKind.FILES) {
          continue;
        }
        if (known.hasAtRemoval()) {
          store.arrived(key).countOfRemovedStation();
        } else if (!known.getRetired() && store.arrived(key).hasGoneBack()) {
          registry.recordOutOfStep(key);
        }
      }
      hasCheckedPositions = true;
    } catch (IOException e) {
      // The disk may not be mounted yet.
      return RETRY_MILLIS;
    }
    return Long.MAX_VALUE;
  }

  @Override
  public void onStationRemoved(SourceKey key) {
    hasCheckedPositions = false;
    try {
      store.inbox(key).deleteDownload();
    } catch (IOException e) {
      // It only takes the room of one piece.
    }
  }

  @Override
  public void discardIncomplete(NodeId station) {
    try {
      for (String inbox : tree.entries(SourceInbox.workFolder(station.text()))) {
        if (tree.stat(inbox).filter(FileTree.Stat::isFolder).isPresent()) {
          new SourceInbox(tree, station.text(), TreePaths.name(inbox)).deleteIncompleteFiles();
        }
      }
    } catch (IOException e) {
      // The next reload or start tries again.
    }
  }

  @Override
  public Optional<FileLoss> findLacking(SourceKey key, SourceReport last) throws IOException {
    if (last.getDeliveredCount() == 0) {
      return Optional.empty();
    }
    long position = store.inbox(key).position().getNumber();
    FileLoss.Cause cause = position > 0 ? FileLoss.Cause.RESTORED : FileLoss.Cause.FORMER_DISK;
    return Optional.of(new DeliveredRanges(last.getDeliveredList()).filesAfter(position))
        .filter(files -> files.getFiles() > 0)
        .map(files -> files.toBuilder().setCause(cause).build());
  }

  @Override
  public void forget(SourceKey key) {
    try {
      carriedBySource.remove(key);
      // The catalogue goes with the source, whose last report may list further files.
      recoverUnpacking(key);
      store.lostFiles(key).search(true);
      store.forget(key);
    } catch (IOException e) {
      // The partial data stays, and still counts towards the station's quota.
    }
  }

  @Override
  public void close() {
    try {
      arrivalLogs.close();
    } catch (IOException e) {
      // An open folder holds no unwritten data.
    }
  }
}
