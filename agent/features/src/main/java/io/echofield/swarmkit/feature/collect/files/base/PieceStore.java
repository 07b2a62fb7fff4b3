package io.echofield.swarmkit.feature.collect.files.base;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.io.FileFailures;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.files.PieceFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Stores the pieces of all sources in order, by whichever way they come. Its disk is the only
 * record of received data. Not thread-safe.
 */
final class PieceStore {
  private final FileTree tree;
  private final Supplier<Optional<Long>> quotaBytes;
  private final SourceRegistry registry;
  private final LongSupplier clock;
  private final Map<String, StationQuota> quotaByStation = new HashMap<>();

  PieceStore(
      FileTree tree,
      Supplier<Optional<Long>> quotaBytes,
      SourceRegistry registry,
      LongSupplier clock) {
    this.tree = tree;
    this.quotaBytes = quotaBytes;
    this.registry = registry;
    this.clock = clock;
  }

  SourceInbox inbox(SourceKey key) {
    return new SourceInbox(tree, key.station(), key.source());
  }

  StationQuota quota(SourceKey key) {
    return quotaByStation.computeIfAbsent(
        key.station(), station -> new StationQuota(tree, station, quotaBytes, clock));
  }

  /** Whether a piece is the next one of its source. */
  boolean follows(SourceKey key, PieceOffer offer) throws IOException {
    return offer.getAfter().equals(inbox(key).position());
  }

  /** Frees the room of a file that the next piece does not continue. */
  void dropUnfinishedFile(SourceKey key, PieceOffer next) throws IOException {
    if (!next.getContinues()) {
      tree.delete(inbox(key).partialPath());
    }
  }

  /**
   * Returns the folder for the download of the next piece, or throws if that cannot be stored now.
   */
  @CanIgnoreReturnValue
  Path admit(SourceKey key, PieceOffer next) throws IOException {
    quota(key).requirePieceRoom(next);
    inbox(key).requireWritable();
    return inbox(key).create(quota(key));
  }

  /** Stores an admitted piece, and returns a receipt without a position. */
  @CanIgnoreReturnValue
  PieceReceipt.Builder store(SourceKey key, PieceOffer offer, Manifest.Content piece)
      throws IOException {
    Optional<PieceHeader> header = PieceFormat.readHeader(piece, offer.getSize());
    if (header.isEmpty()
        || !header.get().getAfter().equals(offer.getAfter())
        || !follows(key, offer)) {
      return PieceReceipt.newBuilder().setDiscard(true);
    }
    PieceReceipt.Builder receipt =
        new PieceUnpacker(tree, inbox(key), quota(key)).unpack(header.get(), piece, offer);
    if (!receipt.getDiscard()) {
      advance(key, offer, receipt.getFailuresList());
      long files =
          header.get().getSegmentsList().stream().filter(PieceFormat::completesFile).count();
      registry.recordArrival(key, files, PieceFormat.contentBytes(header.get()));
    }
    return receipt.clearFailures();
  }

  /** Moves past the next piece, which is fixed, without its content. */
  void skip(SourceKey key, PieceOffer next) throws IOException {
    tree.delete(inbox(key).partialPath());
    Path unused = inbox(key).create(quota(key));
    advance(
        key,
        next,
        List.of(PieceFailures.ofPiece(PieceFormat.positionOf(next).getNumber()).build()));
  }

  private void advance(SourceKey key, PieceOffer offer, List<PieceFailure> failures)
      throws IOException {
    for (PieceFailure failure : failures) {
      quota(key).chargeFile(0);
      inbox(key).failures().add(failure);
    }
    inbox(key).advanceTo(PieceFormat.positionOf(offer));
  }

  /** Records why a source's data cannot be stored, and returns that. */
  @CanIgnoreReturnValue
  CollectHold recordError(SourceKey key, IOException error) {
    CollectHold hold =
        error instanceof NoRoomException full ? full.hold() : CollectHold.RECEIVER_FAILED;
    registry.recordHold(key, hold, FileFailures.reason(error));
    return hold;
  }
}
