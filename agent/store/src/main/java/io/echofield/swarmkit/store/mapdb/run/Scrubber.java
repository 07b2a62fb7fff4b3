package io.echofield.swarmkit.store.mapdb.run;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.mapdb.checksum.Crc;
import io.echofield.swarmkit.store.mapdb.checksum.FlippedBit;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Detects damage in files that no longer change, and corrects a single flipped bit on disk or only
 * in memory. Not thread-safe.
 */
public final class Scrubber {
  private final Disk disk;
  private final boolean correct;
  private final Consumer<String> notices;
  private boolean unreadableIsDamaged;

  /**
   * Creates a scrubber that reports each flipped bit.
   *
   * @param correct whether to correct files on disk
   */
  public Scrubber(Disk disk, boolean correct, Consumer<String> notices) {
    this.disk = disk;
    this.correct = correct;
    this.notices = notices;
  }

  /** For repair: treats unreadable data as damaged, instead of failing. */
  public Scrubber takingUnreadableForDamaged() {
    unreadableIsDamaged = true;
    return this;
  }

  /** Returns a description of a run's damage; empty if the run matches its checksums. */
  public Optional<String> inRun(RunFiles files, BatchRange span) throws IOException {
    Optional<RunChecksums> seal =
        text(files.seal(span), text -> RunChecksums.parse(text).isPresent())
            .flatMap(RunChecksums::parse);
    if (seal.isEmpty() || !seal.get().span().equals(span)) {
      return Optional.of("its checksum file cannot be read");
    }
    Path data = files.data(span);
    if (!disk.exists(data)) {
      return Optional.of("it is missing");
    }
    try (DiskFile file = correct ? disk.openToWrite(data) : disk.openToRead(data)) {
      if (file.length() != seal.get().bytes()) {
        return Optional.of(
            Texts.format("it has %d bytes instead of %d", file.length(), seal.get().bytes()));
      }
      return inPieces(file, data, seal.get());
    }
  }

  private Optional<String> inPieces(DiskFile file, Path data, RunChecksums seal)
      throws IOException {
    byte[] piece = new byte[RunChecksums.PIECE_BYTES];
    for (int i = 0; i < seal.crcs().size(); i++) {
      long at = (long) i * RunChecksums.PIECE_BYTES;
      int length = (int) Math.min(RunChecksums.PIECE_BYTES, seal.bytes() - at);
      try {
        file.read(at, piece, 0, length);
      } catch (IOException e) {
        if (unreadableIsDamaged) {
          return Optional.of(
              Texts.format("it cannot be read after byte %d: %s", at, e.getMessage()));
        }
        throw e;
      }
      int pattern = seal.crcs().get(i) ^ Crc.of(piece, 0, length);
      if (pattern != 0) {
        long bit = FlippedBit.find(pattern, length);
        if (bit < 0) {
          return Optional.of("its content changed after byte " + at);
        }
        int byteInPiece = (int) (bit >>> 3);
        if (!correct) {
          return Optional.of(
              Texts.format(
                  "one flipped bit at byte %d; the next start corrects it", at + byteInPiece));
        }
        piece[byteInPiece] ^= (byte) (1 << (bit & 7));
        file.write(at + byteInPiece, piece, byteInPiece, 1);
        file.force();
        tell(data, at + byteInPiece);
      }
    }
    return Optional.empty();
  }

  /**
   * Reads a small text file.
   *
   * @param whole whether a text is intact
   * @return empty if it is damaged by more than one flipped bit
   */
  public Optional<String> text(Path file, Predicate<String> whole) throws IOException {
    if (!disk.exists(file)) {
      return Optional.empty();
    }
    byte[] bytes = disk.read(file);
    Supplier<String> text = () -> new String(bytes, StandardCharsets.ISO_8859_1);
    if (!whole.test(text.get())) {
      int at = FlippedBit.correct(bytes, 0, 8L * bytes.length, () -> whole.test(text.get()));
      if (at < 0) {
        return Optional.empty();
      }
      overwrite(file, at, bytes[at]);
    }
    return Optional.of(text.get());
  }

  /** Corrects a byte, durably if files may be changed, and reports it. */
  public void overwrite(Path file, long at, byte right) throws IOException {
    if (correct) {
      try (DiskFile open = disk.openToWrite(file)) {
        open.write(at, new byte[] {right}, 0, 1);
        open.force();
      }
    }
    tell(file, at);
  }

  private void tell(Path file, long at) {
    notices.accept(
        Texts.format(
            "%s a flipped bit in %s at byte %d: the disk may be failing",
            correct ? "corrected" : "found", file, at));
  }
}
