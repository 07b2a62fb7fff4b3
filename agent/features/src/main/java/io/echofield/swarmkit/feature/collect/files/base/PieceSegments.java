package io.echofield.swarmkit.feature.collect.files.base;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.files.PieceFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The segments of one piece, and which of them have failed. Not thread-safe. */
final class PieceSegments {
  private final List<IncomingVersion> versions = new ArrayList<>();
  private final BitSet rejected = new BitSet();
  private final BitSet refused = new BitSet();
  private String refusal = "";

  /** Handles one segment, and returns false to reject it. */
  interface Step {
    boolean run(IncomingVersion version) throws IOException;
  }

  /** Learns that a file does not fit, and throws if that should stop the whole piece. */
  interface NoRoomHandler {
    void handle(IncomingVersion version, NoRoomException cause) throws IOException;
  }

  PieceSegments(PieceHeader header, Manifest.Content piece, long size, StoredNames names)
      throws IOException {
    long start = size - PieceFormat.contentBytes(header);
    for (FileSegment segment : header.getSegmentsList()) {
      versions.add(
          new IncomingVersion(
              segment,
              names.destination(segment.getPath()),
              ByteRanges.shifted(piece, start, segment.getOffset()),
              Optional.empty()));
      start += segment.getLength();
    }
  }

  List<IncomingVersion> versions() {
    return List.copyOf(versions);
  }

  /**
   * Runs a step for each segment that has not failed. A file that the disk refuses stops no other.
   */
  void forEach(Step step, NoRoomHandler onNoRoom) throws IOException {
    BitSet skipped = failed();
    for (int i = skipped.nextClearBit(0); i < versions.size(); i = skipped.nextClearBit(i + 1)) {
      try {
        rejected.set(i, !step.run(versions.get(i)));
      } catch (ClosedChannelException e) {
        throw e;
      } catch (NoRoomException e) {
        onNoRoom.handle(versions.get(i), e);
        refuse(i, e);
      } catch (IOException e) {
        refuse(i, e);
      }
    }
  }

  private void refuse(int index, IOException cause) {
    refused.set(index);
    refusal = SourceFaults.printable(FileErrors.of(cause));
  }

  boolean hasRefused() {
    return !refused.isEmpty();
  }

  BitSet failed() {
    BitSet failed = (BitSet) rejected.clone();
    failed.or(refused);
    return failed;
  }

  /** Returns the receipt that makes a source plan another piece. */
  PieceReceipt.Builder discard() {
    return PieceReceipt.newBuilder()
        .setDiscard(true)
        .setRejected(ByteString.copyFrom(rejected.toByteArray()))
        .setRefused(ByteString.copyFrom(refused.toByteArray()))
        .setRefusal(refusal);
  }

  /** Returns the failure of a fixed piece with this number. */
  PieceFailure.Builder failure(long number) {
    return PieceFailures.ofPiece(number)
        .setSegments(ByteString.copyFrom(failed().toByteArray()))
        .setRefused(!refused.isEmpty())
        .setRefusal(refusal);
  }
}
