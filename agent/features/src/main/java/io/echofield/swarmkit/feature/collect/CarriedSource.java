package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The source's side of carrying. Each parcel has one piece, and the ranges of the shipment are the
 * numbers of pieces. Not thread-safe.
 */
final class CarriedSource {
  private static final int PIECE_BYTES_MIN = 256 * 1_024;

  private final FolderStream stream;
  private final FileSource sender;

  CarriedSource(FolderStream stream, FileSource sender) {
    this.stream = stream;
    this.sender = sender;
  }

  /** Returns the offer that describes a parcel; empty if it is malformed. */
  static Optional<PieceOffer> offerOf(Parcel parcel) {
    return ProtoBytes.decode(parcel.details(), PieceOffer.parser())
        .filter(
            offer ->
                NoteCodec.isValid(offer)
                    && offer.getFixed()
                    && (offer.getSkip() || offer.getSize() == parcel.size()));
  }

  Bytes report(Author base) throws IOException {
    prepare(base);
    SourceReport.Builder report =
        SourceReport.newBuilder()
            .setSummary(sender.summary())
            .setConfirmed(stream.confirmed())
            .setAwaitsReceipt(
                stream.hasDataToSend() || stream.nextDeleteMillis() != Long.MAX_VALUE);
    return ProtoBytes.encode(
        CollectNote.newBuilder().setSerial(stream.serial()).setReport(report).build());
  }

  long start(Author base) throws IOException {
    prepare(base);
    return stream.confirmed().getNumber();
  }

  private void prepare(Author base) throws IOException {
    if (stream.restartIfReplaced(base)) {
      sender.restartExchange();
    }
    if (sender.hasUsableFolder()) {
      stream.advance();
    }
  }

  Optional<Shipment.Packed> pack(Author base, long start, int bytesMax) throws IOException {
    if (!sender.hasUsableFolder() || stream.isHeldBack(start + 1)) {
      return Optional.empty();
    }
    if (stream.outstanding().isPresent()) {
      sender.restartExchange();
    }
    return stream
        .fixedPiece(
            base, start + 1, Math.max(PIECE_BYTES_MIN, bytesMax - PieceFormat.HEADER_BYTES_MAX))
        .map(
            piece ->
                new Shipment.Packed(
                    start,
                    start + 1,
                    ProtoBytes.encode(PieceFormat.offer(piece).setFixed(true).build()),
                    PieceFormat.manifest(piece),
                    sender.contentOf(piece)));
  }

  /**
   * Returns the parcel that lets the receiver skip a piece. The source checks for itself, because a
   * van may lie.
   */
  Optional<Shipment.Packed> substitute(Shipment.Packed lost) throws IOException {
    if (!sender.hasUsableFolder() || isIntact(lost)) {
      return Optional.empty();
    }
    PieceOffer skip =
        PieceOffer.parseFrom(lost.details().toArray()).toBuilder().setSkip(true).build();
    return Optional.of(
        Shipment.Packed.of(lost.start(), lost.end(), ProtoBytes.encode(skip), Bytes.EMPTY));
  }

  private static boolean isIntact(Shipment.Packed packed) {
    try {
      return Manifest.of(packed.manifest().size(), packed.content()).equals(packed.manifest());
    } catch (IOException e) {
      return false;
    }
  }

  List<Parcel> obsolete(List<Parcel> parcels) {
    return parcels.stream()
        .filter(
            parcel ->
                !parcel.isStatus() && offerOf(parcel).filter(stream::isWorthCarrying).isEmpty())
        .toList();
  }

  /**
   * Applies a receipt of the base. Returns false if the folder cannot be used, so that the carrier
   * keeps it.
   */
  boolean onReceipt(Author base, CollectNote note) throws IOException {
    if (!sender.hasUsableFolder()) {
      return false;
    }
    stream.advance();
    if (note.getReceipt().hasPosition() && stream.acceptCarried(base, note)) {
      sender.restartExchange();
    }
    return true;
  }
}
