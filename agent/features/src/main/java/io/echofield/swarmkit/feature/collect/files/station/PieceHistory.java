package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The IDs of a source's latest delivered pieces. They show how far back a restored receiver has
 * gone. Without an ID, more is sent again, and a loss is only estimated.
 */
final class PieceHistory {
  /** Maximum number of branches, as {@link LossRecord} counts them. */
  static final int BRANCHES_MAX = 16;

  private static final String FILE = "history";
  private static final int ID_BYTES = 8;
  private static final Bytes NO_ID = Bytes.copyOf(new byte[ID_BYTES]);

  /** Room that is taken in advance, for the pieces of a station whose disk is full. */
  private static final int SPARE_BYTES = 2_048;

  /** Capacity of the ring: 1 MiB, or three months at one piece a minute. */
  private static final int PIECES_MAX = 1 << 17;

  private final FileTree tree;

  PieceHistory(FileTree tree) {
    this.tree = tree;
  }

  /** Records a piece, and takes room for the next ones. The first position has no piece. */
  void add(StreamPosition position) {
    try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
      boolean isNew = file.size() == 0;
      if (position.getPiece().size() >= ID_BYTES) {
        file.write(offset(position), ProtoBytes.bytes(position.getPiece()).slice(0, ID_BYTES));
        file.sync();
      }
      if (isNew) {
        tree.syncFolder("");
      }
      if (file.size() < offset(position) + SPARE_BYTES) {
        ByteRanges.allocate(
            file,
            file.size(),
            Math.min((long) PIECES_MAX * ID_BYTES, offset(position) + 2L * SPARE_BYTES));
      }
    } catch (IOException e) {
      // Ignore the error, because delivery must continue on a full disk.
    }
  }

  /** Whether a piece is of the present branch. */
  boolean contains(StreamPosition position) {
    return contains(FILE, position);
  }

  private boolean contains(String path, StreamPosition position) {
    return idAt(path, position)
        .filter(ProtoBytes.bytes(position.getPiece())::startsWith)
        .isPresent();
  }

  /** Whether the present branch has any piece with this number. */
  boolean hasNumberOf(StreamPosition position) {
    return position.getNumber() > 0
        && idAt(FILE, position).filter(id -> !id.equals(NO_ID)).isPresent();
  }

  private Optional<Bytes> idAt(String path, StreamPosition position) {
    try (FileTree.Handle file = tree.openToRead(path)) {
      return Optional.of(file.read(offset(position), ID_BYTES));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the branch of a piece, if it is known. */
  Optional<Integer> branchOf(StreamPosition position, int present) {
    return contains(position)
        ? Optional.of(present)
        : IntStream.rangeClosed(0, present)
            .boxed()
            .filter(branch -> contains(pathOf(branch), position))
            .findFirst();
  }

  /** Whether an earlier branch had a piece with this number whose ID a full disk has kept out. */
  boolean hasLeftOut(StreamPosition position, int present) {
    return IntStream.range(0, present).anyMatch(branch -> hasLeftOut(pathOf(branch), position));
  }

  private boolean hasLeftOut(String path, StreamPosition position) {
    try (FileTree.Handle file = tree.openToRead(path)) {
      Bytes rest = file.read(offset(position), (int) Math.max(0, file.size() - offset(position)));
      return rest.startsWith(NO_ID) && !rest.equals(Bytes.copyOf(new byte[rest.size()]));
    } catch (IOException e) {
      return false;
    }
  }

  /** Durably sets the pieces of the present branch aside, before their numbers are used again. */
  void endBranch(int present) throws IOException {
    if (tree.stat(FILE).isPresent()) {
      tree.rename(FILE, pathOf(present));
    }
    for (int branch = 0; present == BRANCHES_MAX - 1 && branch <= present; branch++) {
      tree.delete(pathOf(branch));
    }
    tree.syncFolder("");
  }

  private static String pathOf(int branch) {
    return FILE + "-" + branch;
  }

  private static long offset(StreamPosition position) {
    return (long) Math.floorMod(position.getNumber(), PIECES_MAX) * ID_BYTES;
  }
}
