package io.echofield.swarmkit.tools.bench;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Writes incompressible files. The content follows from the name, so a copy can be verified without
 * its original.
 */
final class RandomFile {
  private static final int BLOCK_BYTES = 1_000_000;

  private RandomFile() {}

  static Path write(Path file, long size) throws IOException {
    SplittableRandom random = randomFor(file);
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long left = size; left > 0; left -= BLOCK_BYTES) {
        out.write(nextBlock(random, left));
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
        equal = Arrays.equals(in.readNBytes(BLOCK_BYTES), nextBlock(random, left));
      }
    }
    if (!equal) {
      throw new IOException(file + " differs from the original file");
    }
  }

  private static SplittableRandom randomFor(Path file) {
    return new SplittableRandom(file.getFileName().toString().hashCode());
  }

  private static byte[] nextBlock(SplittableRandom random, long bytesLeft) {
    byte[] block = new byte[(int) Math.min(bytesLeft, BLOCK_BYTES)];
    random.nextBytes(block);
    return block;
  }
}
