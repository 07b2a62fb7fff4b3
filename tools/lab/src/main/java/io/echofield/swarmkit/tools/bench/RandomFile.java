package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.text.Texts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Writes incompressible files, or a weather station's readings if the name ends in {@value #CSV}.
 * The content follows from the name, so a copy can be verified without its original.
 */
final class RandomFile {
  static final String CSV = ".csv";

  private static final int BLOCK_BYTES = 1_000_000;

  private RandomFile() {}

  static Path write(Path file, long size) throws IOException {
    SplittableRandom random = randomFor(file);
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long left = size; left > 0; left -= BLOCK_BYTES) {
        out.write(nextBlock(file, random, left));
      }
    }
    return file;
  }

  /** Throws unless the file has the content that {@link #write} gives it. */
  static void verify(Path file, long size) throws IOException {
    SplittableRandom random = randomFor(file);
    boolean equal = Files.size(file) == size;
    try (InputStream in = Files.newInputStream(file)) {
      for (long left = size; equal && left > 0; left -= BLOCK_BYTES) {
        equal = Arrays.equals(in.readNBytes(BLOCK_BYTES), nextBlock(file, random, left));
      }
    }
    if (!equal) {
      throw new IOException(file + " differs from the original file");
    }
  }

  private static SplittableRandom randomFor(Path file) {
    return new SplittableRandom(file.getFileName().toString().hashCode());
  }

  private static byte[] readings(SplittableRandom random, int length) {
    StringBuilder rows = new StringBuilder();
    long second = random.nextLong(1_700_000_000, 1_800_000_000);
    for (int row = 0; rows.length() < length; row++) {
      double day = Math.sin(row / 1_375.0);
      rows.append(
          Texts.format(
              "%s,%d,ridge-3,%.2f,%.1f,%.1f,%.1f,%d,%.2f,OK%n",
              Instant.ofEpochSecond(second + 10L * row),
              row,
              random.nextGaussian(9 + 6 * day, 0.1),
              random.nextGaussian(70 - 15 * day, 0.5),
              random.nextGaussian(1_009 + day, 0.1),
              Math.abs(random.nextGaussian(3, 1.5)),
              (int) random.nextGaussian(240, 25),
              random.nextGaussian(12.7 + 0.4 * day, 0.01)));
    }
    return rows.substring(0, length).getBytes(StandardCharsets.US_ASCII);
  }

  private static byte[] nextBlock(Path file, SplittableRandom random, long bytesLeft) {
    int length = (int) Math.min(bytesLeft, BLOCK_BYTES);
    if (file.toString().endsWith(CSV)) {
      return readings(random, length);
    }
    byte[] block = new byte[length];
    random.nextBytes(block);
    return block;
  }
}
