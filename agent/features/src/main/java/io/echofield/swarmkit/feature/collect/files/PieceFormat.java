package io.echofield.swarmkit.feature.collect.files;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.NoteCodec;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The layout and limits of a piece, as {@code collect.proto} defines them. */
public final class PieceFormat {
  public static final int CONTENT_BYTES_MAX = 16 << 20;
  public static final int HEADER_BYTES_MAX = 128 * 1_024;
  public static final int BYTES_MAX = Integer.BYTES + HEADER_BYTES_MAX + CONTENT_BYTES_MAX;
  public static final int SEGMENTS_MAX = 1_000;
  public static final int HASH_BYTES = 32;
  public static final int HEAD_BYTES_MAX = 16_384;

  /** The base counts the room for files and folders in blocks of this size. */
  public static final int BLOCK_BYTES = 4_096;

  /** With this much room on the base, other files are worth storing although one does not fit. */
  public static final long USEFUL_ROOM_BYTES = 128 * 1_024;

  private PieceFormat() {}

  /** Returns the bytes of a piece that precede its segments. */
  public static Bytes prefix(PieceHeader header) {
    return SwarmHash.encodeInt(header.getSerializedSize())
        .concat(Bytes.copyOf(header.toByteArray()));
  }

  public static long contentBytes(PieceHeader header) {
    return header.getSegmentsList().stream().mapToLong(FileSegment::getLength).sum();
  }

  /** Returns the header of an untrusted piece; empty if the piece breaks any rule of the format. */
  public static Optional<PieceHeader> readHeader(Manifest.Content piece, long size)
      throws IOException {
    int length = size < Integer.BYTES ? -1 : piece.read(0, Integer.BYTES).intAt(0);
    if (length < 0 || length > Math.min(HEADER_BYTES_MAX, size - Integer.BYTES)) {
      return Optional.empty();
    }
    try {
      PieceHeader header = PieceHeader.parseFrom(piece.read(Integer.BYTES, length).toArray());
      List<FileSegment> segments = header.getSegmentsList();
      boolean valid =
          segments.size() <= SEGMENTS_MAX
              && segments.stream().allMatch(PieceFormat::isValid)
              && segments.stream().map(FileSegment::getPath).distinct().count() == segments.size()
              && (segments.size() == 1 || segments.stream().noneMatch(PieceFormat::isSplit))
              && contentBytes(header) + Integer.BYTES + length == size;
      return valid ? Optional.of(header) : Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  private static boolean isValid(FileSegment segment) {
    return TreePaths.isLegal(segment.getPath())
        && segment.getHash().size() == HASH_BYTES
        && (segment.getRenamedHash().isEmpty() || segment.getRenamedHash().size() == HASH_BYTES)
        && 0 <= segment.getBase()
        && segment.getHead().size() <= Math.min(HEAD_BYTES_MAX, segment.getBase())
        && segment.getBase() <= segment.getOffset()
        && segment.getOffset() <= end(segment)
        && segment.getLength() >= 0
        && end(segment) <= segment.getSize();
  }

  /** Returns the first 8 bytes of a SHA-256, big-endian. */
  public static long hashPrefix(ByteString hash) {
    return ProtoBytes.bytes(hash).longAt(0);
  }

  /** Whether a version builds on one that was sent under another path. */
  public static boolean isRenamed(FileSegment segment) {
    return segment.getBase() > 0 && !segment.getRenamedHash().isEmpty();
  }

  /** Whether a version does not continue the file that is stored under its path. */
  public static boolean isNewFile(FileSegment segment) {
    return segment.getBase() == 0 || isRenamed(segment);
  }

  /** Returns the offset in its file at which a segment ends. */
  public static long end(FileSegment segment) {
    return segment.getOffset() + segment.getLength();
  }

  public static boolean completesFile(FileSegment segment) {
    return end(segment) == segment.getSize();
  }

  /** Whether the file of a segment is spread over several pieces. */
  public static boolean isSplit(FileSegment segment) {
    return segment.getOffset() > segment.getBase() || !completesFile(segment);
  }

  /**
   * Returns the room that a split file needs from this segment on. Appended bytes are stored twice,
   * and a renamed file is copied.
   */
  public static long neededBytes(FileSegment segment) {
    long appended = segment.getBase() > 0 ? segment.getSize() - segment.getBase() : 0;
    long copied = isRenamed(segment) ? segment.getBase() : 0;
    return isSplit(segment) ? segment.getSize() - segment.getOffset() + appended + copied : 0;
  }

  public static Manifest manifest(PlannedPiece piece) {
    return new Manifest(piece.getSize(), ProtoBytes.bytes(piece.getHashes()));
  }

  /** Returns the position of a receiver that has stored a piece. */
  public static StreamPosition positionOf(PlannedPiece piece) {
    return next(piece.getHeader().getAfter(), ProtoBytes.proto(manifest(piece).id()));
  }

  public static StreamPosition positionOf(PieceOffer offer) {
    return next(offer.getAfter(), offer.getId());
  }

  public static PieceOffer.Builder offer(PlannedPiece piece) {
    FileSegment first = piece.getHeader().getSegments(0);
    return PieceOffer.newBuilder()
        .setNeededBytes(neededBytes(first))
        .setContinues(first.getOffset() > first.getBase())
        .setOvertakes(piece.getHeader().getOvertakes())
        .setId(positionOf(piece).getPiece())
        .setSize(piece.getSize())
        .setAfter(piece.getHeader().getAfter())
        .setFiles(newFiles(piece.getHeader()));
  }

  /** Returns how many files a piece completes, other than by appending to them. */
  public static int newFiles(PieceHeader header) {
    return (int)
        header.getSegmentsList().stream()
            .filter(segment -> isNewFile(segment) && completesFile(segment))
            .count();
  }

  /** Returns the position after one more piece. */
  public static StreamPosition next(StreamPosition position, ByteString pieceId) {
    return StreamPosition.newBuilder()
        .setNumber(position.getNumber() + 1)
        .setPiece(pieceId)
        .build();
  }

  /** Whether a parcel has the piece or, if it is a skip, those of its files that were left. */
  public static boolean hasContent(PieceOffer offer, Parcel parcel) {
    return offer.getSize() == parcel.size();
  }

  /** Returns the offer that describes a parcel; empty if it is malformed. */
  public static Optional<PieceOffer> offerOf(Parcel parcel) {
    return ProtoBytes.decode(parcel.details(), PieceOffer.parser())
        .filter(offer ->
            NoteCodec.isValid(offer, BYTES_MAX)
                && offer.getFixed()
                && (offer.getSkip() || hasContent(offer, parcel)));
  }
}
