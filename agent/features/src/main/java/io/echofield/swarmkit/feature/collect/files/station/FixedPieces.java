package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The pieces of a source that were planned for carriers, and are not confirmed yet. Not
 * thread-safe.
 *
 * <p>Each takes the first free blocks of one file, whose beginning is allocated in advance: a
 * station with a full disk must still deliver. Nothing is erased, because the chain of IDs shows
 * which records apply.
 */
final class FixedPieces {
  /** Maximum number of pieces, which is more than a carrier takes. */
  static final int COUNT_MAX = 16_384;

  private static final String FILE = "fixed";
  private static final int BLOCK_BYTES = 4_096;
  private static final int ALLOCATED_BYTES = 256 * 1_024;

  private final FileTree tree;
  private final NavigableMap<Long, Slot> slotByNumber = new TreeMap<>();
  private final BitSet usedBlocks = new BitSet();
  private long files;
  private long bytes;
  private boolean wasUsed;

  private record Slot(
      StreamPosition position,
      int block,
      int blocks,
      int files,
      long bytes,
      long waitingSinceMillis) {
    static Slot of(PlannedPiece piece, int block) {
      return new Slot(
          PieceFormat.positionOf(piece),
          block,
          blocksOf(piece),
          PieceFormat.newFiles(piece.getHeader()),
          PieceFormat.contentBytes(piece.getHeader()),
          piece.getWaitingSince());
    }
  }

  /** Opens the file, whose name is durable once the caller has synced the folder. */
  FixedPieces(FileTree tree) throws IOException {
    this.tree = tree;
    try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
      if (file.size() < ALLOCATED_BYTES) {
        ByteRanges.allocate(file, file.size(), ALLOCATED_BYTES);
        file.sync();
      }
      wasUsed = read(file, 0).isPresent();
    }
  }

  private static int blocksOf(PlannedPiece piece) {
    return (CheckedRecord.HEADER_BYTES + piece.getSerializedSize() + BLOCK_BYTES - 1) / BLOCK_BYTES;
  }

  /** Finds the pieces that lead from one position to another. Returns false if one is missing. */
  boolean load(StreamPosition confirmed, StreamPosition last) throws IOException {
    Map<StreamPosition, Integer> blockByPosition = new HashMap<>();
    try (FileTree.Handle file = tree.openToRead(FILE)) {
      for (int block = 0; (long) block * BLOCK_BYTES < file.size(); block++) {
        Optional<PlannedPiece> piece = read(file, block);
        if (piece.isPresent()) {
          blockByPosition.put(PieceFormat.positionOf(piece.get()), block);
        }
      }
      StreamPosition position = last;
      while (!position.equals(confirmed) && blockByPosition.containsKey(position)) {
        PlannedPiece piece = read(file, blockByPosition.get(position)).orElseThrow();
        occupy(Slot.of(piece, blockByPosition.get(position)));
        position = piece.getHeader().getAfter();
      }
      return position.equals(confirmed);
    }
  }

  private static Optional<PlannedPiece> read(FileTree.Handle file, int block) throws IOException {
    return CheckedRecord.read(
        file, (long) block * BLOCK_BYTES, ALLOCATED_BYTES, PlannedPiece.parser());
  }

  /** Whether any piece was ever planned for a carrier. */
  boolean wasUsed() {
    return wasUsed;
  }

  /** Durably adds the next piece. */
  void add(PlannedPiece piece) throws IOException {
    int block = usedBlocks.nextClearBit(0);
    while (!usedBlocks.get(block, block + blocksOf(piece)).isEmpty()) {
      block = usedBlocks.nextClearBit(usedBlocks.nextSetBit(block));
    }
    try (FileTree.Handle file = tree.openToWrite(FILE, FileTree.PRIVATE)) {
      file.write((long) block * BLOCK_BYTES, CheckedRecord.encode(piece));
      file.sync();
    }
    wasUsed = true;
    occupy(Slot.of(piece, block));
  }

  private void occupy(Slot slot) {
    slotByNumber.put(slot.position().getNumber(), slot);
    usedBlocks.set(slot.block(), slot.block() + slot.blocks());
    files += slot.files();
    bytes += slot.bytes();
  }

  /** Frees the blocks of all pieces up to this number. The checkpoint must no longer need them. */
  void releaseThrough(long number) {
    while (!isEmpty() && slotByNumber.firstKey() <= number) {
      Slot slot = slotByNumber.pollFirstEntry().getValue();
      usedBlocks.clear(slot.block(), slot.block() + slot.blocks());
      files -= slot.files();
      bytes -= slot.bytes();
    }
  }

  /** Returns a piece whose number is among them. */
  PlannedPiece get(long number) throws IOException {
    try (FileTree.Handle file = tree.openToRead(FILE)) {
      return read(file, slotByNumber.get(number).block())
          .orElseThrow(() -> new IOException(tree.locate(FILE) + " is damaged"));
    }
  }

  Optional<StreamPosition> position(long number) {
    return Optional.ofNullable(slotByNumber.get(number)).map(Slot::position);
  }

  boolean contains(StreamPosition position) {
    return position(position.getNumber()).equals(Optional.of(position));
  }

  boolean isEmpty() {
    return slotByNumber.isEmpty();
  }

  int count() {
    return slotByNumber.size();
  }

  /**
   * Estimates the number of files in the pieces, without counting a growing file again and again.
   */
  long files() {
    return files;
  }

  long bytes() {
    return bytes;
  }

  long oldestMillis(long nowMillis) {
    return isEmpty() ? nowMillis : slotByNumber.firstEntry().getValue().waitingSinceMillis();
  }
}
