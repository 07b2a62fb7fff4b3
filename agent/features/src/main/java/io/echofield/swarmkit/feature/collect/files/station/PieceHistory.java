package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;

/**
 * The IDs of a source's latest delivered pieces. They show how far back a restored receiver has
 * gone. A missing ID only means that more is sent again, so additions are not synced.
 */
final class PieceHistory {
  private static final String FILE = "history";
  private static final int ID_BYTES = 8;

  /** Capacity of the ring: 1 MiB, or three months at one piece a minute. */
  private static final int PIECES_MAX = 1 << 17;

  private final FileTree tree;

  PieceHistory(FileTree tree) {
    this.tree = tree;
  }

  void add(StreamPosition position) {
    if (position.getPiece().size() < ID_BYTES) {
      return;
    }
    try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
      file.write(offset(position), ProtoBytes.bytes(position.getPiece()).slice(0, ID_BYTES));
    } catch (IOException e) {
      // Ignore the error, because delivery must continue on a full disk.
    }
  }

  boolean contains(StreamPosition position) {
    try (FileTree.Handle file = tree.openToRead(FILE)) {
      return ProtoBytes.bytes(position.getPiece())
          .startsWith(file.read(offset(position), ID_BYTES));
    } catch (IOException e) {
      return false;
    }
  }

  /** Durably forgets all pieces, before their numbers are used again. */
  void clear() throws IOException {
    tree.delete(FILE);
    tree.syncFolder("");
  }

  private static long offset(StreamPosition position) {
    return (long) Math.floorMod(position.getNumber(), PIECES_MAX) * ID_BYTES;
  }
}
