package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.delivery.station.SourceClock;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.SourceCheckpoint;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;

/** The durable state of a source, apart from its {@link FileIndex}. Not thread-safe. */
final class CheckpointFile {
  private static final String FILE = "checkpoint";
  private static final int SLOT_BYTES = PieceFormat.HEADER_BYTES_MAX + 16 * 1_024;

  private final SlotFile<SourceCheckpoint> file;
  private SourceCheckpoint current;

  CheckpointFile(FileTree tree) throws IOException {
    file =
        SlotFile.inOneFile(
            tree, FILE, SLOT_BYTES, SourceCheckpoint.parser(), SourceCheckpoint::getRevision);
    file.allocate();
    current = file.load().orElse(SourceCheckpoint.getDefaultInstance());
  }

  SourceCheckpoint get() {
    return current;
  }

  /** Returns the last position for which the receiver has signed. */
  StreamPosition confirmed() {
    return current.hasConfirmed() ? current.getConfirmed() : current.getPosition();
  }

  /** Replaces the checkpoint, and returns when that is durable. */
  void save(SourceCheckpoint.Builder changed) throws IOException {
    SourceCheckpoint next = changed.setRevision(current.getRevision() + 1).build();

    file.save(next);
    current = next;
  }

  SourceClock.Times times() {
    boolean hasWallClock = current.getWallRevision() == current.getRevision();
    return new SourceClock.Times(
        current.getClock(),
        current.getProduced(),
        hasWallClock ? current.getWallClock() : 0,
        hasWallClock ? current.getStopped() : 0);
  }

  /** Returns a copy with other times, which is to be saved next. */
  SourceCheckpoint.Builder withTimes(SourceClock.Times times) {
    return current.toBuilder()
        .setClock(times.runMillis())
        .setProduced(times.producedMillis())
        .setWallClock(times.wallMillis())
        .setStopped(times.stoppedMillis())
        .setWallRevision(current.getRevision() + 1);
  }
}
