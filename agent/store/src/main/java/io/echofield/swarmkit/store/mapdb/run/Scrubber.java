package io.echofield.swarmkit.store.mapdb.run;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.Crc;
import io.echofield.swarmkit.store.mapdb.checksum.FlippedBit;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Detects damage in files that no longer change, and corrects a single flipped bit on disk or only
 * in memory. Not thread-safe.
 */
public final class Scrubber {
  /** Size of a disk block, the unit in which reads fail. */
  private static final int BLOCK_BYTES = 4_096;

  private final Disk disk;
  private final boolean correctOnDisk;
  private final Consumer<String> warnings;
  private boolean unreadableIsDamaged;

  /**
   * Creates a scrubber that reports each flipped bit.
   *
   * @param correctOnDisk whether to correct files on disk
   */
  public Scrubber(Disk disk, boolean correctOnDisk, Consumer<String> warnings) {
    this.disk = disk;
    this.correctOnDisk = correctOnDisk;
    this.warnings = warnings;
  }

  /** For repair: treats unreadable data as damaged, instead of failing. */
  public Scrubber treatUnreadableAsDamaged() {
    unreadableIsDamaged = true;
    return this;
  }

  /** Returns a description of a run's damage; empty if the run matches its checksums. */
  public Optional<String> checkRun(RunFiles files, BatchRange span) throws IOException {
    Optional<RunChecksums> seal =
        readText(files.seal(span), text -> RunChecksums.parse(text).isPresent())
            .flatMap(RunChecksums::parse);
    if (seal.isEmpty() || !seal.get().span().equals(span)) {
      return Optional.of("its checksum file cannot be read");
    }
    Path data = files.data(span);
    if (!disk.exists(data)) {
      return Optional.of("it is missing");
    }
    try (DiskFile file = correctOnDisk ? disk.openToWrite(data) : disk.openToRead(data)) {
      if (file.length() != seal.get().bytes()) {
        return Optional.of(
            Texts.format("it has %d bytes instead of %d", file.length(), seal.get().bytes()));
      }
      return checkChunks(file, data, seal.get());
    }
  }

  private Optional<String> checkChunks(DiskFile file, Path data, RunChecksums seal)
      throws IOException {
    byte[] piece = new byte[RunChecksums.PIECE_BYTES];
    for (int i = 0; i < seal.crcs().size(); i++) {
      long position = (long) i * RunChecksums.PIECE_BYTES;
      int length = (int) Math.min(RunChecksums.PIECE_BYTES, seal.bytes() - position);
      try {
        file.read(position, piece, 0, length);
      } catch (IOException e) {
        if (!unreadableIsDamaged) {
          throw e;
        } else if (!readBlocks(file, position, piece, length)) {
          return Optional.of(
              Texts.format("it cannot be read after byte %d: %s", position, e.getMessage()));
        }
      }
      int pattern = seal.crcs().get(i) ^ Crc.of(piece, 0, length);
      if (pattern != 0) {
        long bit = FlippedBit.find(pattern, length);
        if (bit < 0) {
          return Optional.of("its content changed after byte " + position);
        }
        int byteInPiece = (int) (bit >>> 3);
        if (!correctOnDisk) {
          return Optional.of(
              Texts.format(
                  "one flipped bit at byte %d; the next start corrects it",
                  position + byteInPiece));
        }
        piece[byteInPiece] ^= (byte) (1 << (bit & 7));
        file.write(position + byteInPiece, piece, byteInPiece, 1);
        file.force();
        reportFlippedBit(data, position + byteInPiece);
      }
    }
    return Optional.empty();
  }

  /**
   * Reads a small text file.
   *
   * @param isIntact whether a text is intact
   * @return empty if it is damaged by more than one flipped bit
   */
  public Optional<String> readText(Path file, Predicate<String> isIntact) throws IOException {
    if (!disk.exists(file)) {
      return Optional.empty();
    }
    byte[] bytes = read(file);
    Supplier<String> text = () -> new String(bytes, StandardCharsets.ISO_8859_1);
    if (!isIntact.test(text.get())) {
      int position =
          FlippedBit.correct(bytes, 0, 8L * bytes.length, () -> isIntact.test(text.get()));
      if (position < 0) {
        return Optional.empty();
      }
      overwrite(file, position, bytes[position]);
    }
    return Optional.of(text.get());
  }

  /** Returns a file's content; see {@link #treatUnreadableAsDamaged}. */
  public byte[] read(Path path) throws IOException {
    try {
      return disk.read(path);
    } catch (IOException e) {
      if (!unreadableIsDamaged) {
        throw e;
      }
      try (DiskFile file = disk.openToRead(path)) {
        byte[] content = new byte[Math.toIntExact(file.length())];
        var _ = readBlocks(file, 0, content, content.length);
        return content;
      }
    }
  }

  /**
   * Reads block by block, and fills unreadable blocks with ones. Returns whether all were readable.
   */
  public static boolean readBlocks(DiskFile file, long position, byte[] to, int length) {
    boolean readable = true;
    for (int block = 0; block < length; block += BLOCK_BYTES) {
      int bytes = Math.min(BLOCK_BYTES, length - block);
      try {
        file.read(position + block, to, block, bytes);
      } catch (IOException e) {
        Arrays.fill(to, block, block + bytes, (byte) -1);
        readable = false;
      }
    }
    return readable;
  }

  /** Corrects a byte, durably if files may be changed, and reports it. */
  public void overwrite(Path file, long position, byte correctValue) throws IOException {
    if (correctOnDisk) {
      try (DiskFile open = disk.openToWrite(file)) {
        open.write(position, new byte[] {correctValue}, 0, 1);
        open.force();
      }
    }
    reportFlippedBit(file, position);
  }

  private void reportFlippedBit(Path file, long position) {
    warnings.accept(
        Texts.format(
            "%s a flipped bit in %s at byte %d: the disk may be failing",
            correctOnDisk ? "corrected" : "found", file, position));
  }
}
