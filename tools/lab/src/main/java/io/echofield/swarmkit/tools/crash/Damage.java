package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.text.Texts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** A kind of damage to files at rest. */
public enum Damage {
  /** One flipped bit. */
  FLIPPED_BIT {
    @Override
    String apply(Path file, SplittableRandom random) throws IOException {
      byte[] content = Files.readAllBytes(file);
      int at = randomOffset(content, random);
      flip(file, at, random.nextInt(8));
      return "bit flipped in byte " + at;
    }
  },
  /** Two flipped bits near each other: no checksum can locate them. */
  TWO_FLIPPED_BITS {
    @Override
    String apply(Path file, SplittableRandom random) throws IOException {
      byte[] content = Files.readAllBytes(file);
      int at = randomOffset(content, random);
      int other = Math.min(content.length - 1, at + random.nextInt(LostFile.SECTOR_BYTES));
      int bit = random.nextInt(8);
      flip(file, at, bit);
      flip(file, other, (bit + 1) % 8);
      return Texts.format("bits flipped in bytes %d and %d", at, other);
    }
  },
  /** A sector that reads as zeros. */
  ZERO_SECTOR {
    @Override
    String apply(Path file, SplittableRandom random) throws IOException {
      byte[] content = Files.readAllBytes(file);
      int at = randomOffset(content, random) / LostFile.SECTOR_BYTES * LostFile.SECTOR_BYTES;
      try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
        open.seek(at);
        open.write(new byte[Math.min(LostFile.SECTOR_BYTES, content.length - at)]);
      }
      return "zeros for a sector from byte " + at;
    }
  },
  /** A truncated file. */
  CUT {
    @Override
    String apply(Path file, SplittableRandom random) throws IOException {
      try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
        long bytes = random.nextLong(open.length());
        open.setLength(bytes);
        return "cut at byte " + bytes;
      }
    }
  },
  /** A missing file. */
  MISSING {
    @Override
    String apply(Path file, SplittableRandom random) throws IOException {
      Files.delete(file);
      return "removed";
    }
  };

  /**
   * A record of the damage applied to one file.
   *
   * @param file the file, relative to the folder
   * @param description a description of the damage
   */
  public record AppliedDamage(Path file, String description) {
    @Override
    public String toString() {
      return file + ": " + description;
    }
  }

  /** Damages a file that is not empty; returns a description. */
  abstract String apply(Path file, SplittableRandom random) throws IOException;

  /** Damages a random file of a closed store. The same seed does the same to the same folder. */
  public AppliedDamage applyToRandomFile(Path folder, SplittableRandom random) throws IOException {
    List<Path> files =
        Folders.files(folder).stream().filter(file -> !file.endsWith("lock")).toList();
    Path file = files.get(random.nextInt(files.size()));
    return new AppliedDamage(folder.relativize(file), apply(file, random));
  }

  /**
   * Returns a random offset. Half of the offsets are chosen to hit data, because sorted runs
   * consist mostly of zeros.
   */
  private static int randomOffset(byte[] content, SplittableRandom random) {
    int at = random.nextInt(content.length);
    if (random.nextBoolean()) {
      for (int i = 0; i < content.length && content[at] == 0; i++) {
        at = (at + 1) % content.length;
      }
    }
    return at;
  }

  private static void flip(Path file, long at, int bit) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      open.seek(at);
      int value = open.read();
      open.seek(at);
      open.write(value ^ (1 << bit));
    }
  }
}
