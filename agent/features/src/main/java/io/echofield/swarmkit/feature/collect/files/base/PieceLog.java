package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceRecord;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * What has become of a source's latest pieces, in a ring by their numbers. No receipt depends on a
 * record, but without it another piece with its number may be dropped as a duplicate. Not
 * thread-safe.
 */
final class PieceLog {
  private static final int ID_BYTES = 8;
  private static final int SLOT_BYTES = 48;

  /** Capacity of the ring, which is more than a carrier takes. */
  private static final int PIECES_MAX = 16_384;

  private final FileTree tree;
  private final String path;

  PieceLog(FileTree tree, String path) {
    this.tree = tree;
    this.path = path;
  }

  /** Returns the record of a piece of which nothing is stored. */
  static PieceRecord missed(PieceOffer offer) {
    StreamPosition position = PieceFormat.positionOf(offer);
    return PieceRecord.newBuilder()
        .setNumber(position.getNumber())
        .setId(position.getPiece().substring(0, ID_BYTES))
        .build();
  }

  static PieceRecord recordOf(PieceOffer offer, PieceHeader header, List<FileSegment> stored) {
    PieceRecord.Builder record =
        missed(offer).toBuilder()
            .setFiles((int) stored.stream().filter(PieceFormat::completesFile).count())
            .setBytes(stored.stream().mapToInt(FileSegment::getLength).sum());
    if (stored.size() == header.getSegmentsCount()) {
      record.setState(
          record.getFiles() == stored.size() ? PieceRecord.State.STORED : PieceRecord.State.JOINED);
    }
    return record.build();
  }

  void add(PieceRecord record) {
    try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
      file.write(offset(record.getNumber()), CheckedRecord.encode(record));
      file.sync();
    } catch (IOException e) {
      // The piece is then judged by its number alone.
    }
  }

  Optional<PieceRecord> find(StreamPosition piece) {
    return read(piece.getNumber()).filter(record -> piece.getPiece().startsWith(record.getId()));
  }

  /** Whether another piece is recorded under the number of this one. */
  boolean contradicts(StreamPosition piece) {
    return read(piece.getNumber())
        .filter(record -> !piece.getPiece().startsWith(record.getId()))
        .isPresent();
  }

  private Optional<PieceRecord> read(long number) {
    try (FileTree.Handle file = tree.openToRead(path)) {
      return CheckedRecord.read(file, offset(number), SLOT_BYTES, PieceRecord.parser())
          .filter(record -> record.getNumber() == number);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static long offset(long number) {
    return (long) Math.floorMod(number, PIECES_MAX) * SLOT_BYTES;
  }
}
