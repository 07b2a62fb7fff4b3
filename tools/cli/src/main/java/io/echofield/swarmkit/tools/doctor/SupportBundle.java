package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.core.text.Texts;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes named texts into a new archive: {@code .tar.gz}, {@code .tgz} or {@code .zip}. */
public final class SupportBundle {
  private static final int BLOCK_BYTES = 512;

  // Offsets in a header of the POSIX format "ustar".
  private static final int MODE = 100;
  private static final int OWNER = 108;
  private static final int GROUP = 116;
  private static final int SIZE = 124;
  private static final int TIME = 136;
  private static final int CHECKSUM = 148;
  private static final int TYPE = 156;
  private static final int MAGIC = 257;

  private SupportBundle() {}

  /** Returns whether the file name has a supported extension. */
  public static boolean hasSupportedExtension(Path file) {
    return isZip(file) || file.toString().matches(".*\\.(tar\\.gz|tgz)");
  }

  private static boolean isZip(Path file) {
    return file.toString().endsWith(".zip");
  }

  /**
   * Writes the archive.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  public static void write(Path file, Map<String, String> texts, long nowMillis)
      throws IOException {
    try (OutputStream out =
        new BufferedOutputStream(
            Files.newOutputStream(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))) {
      if (isZip(file)) {
        zip(out, texts, nowMillis);
      } else {
        tar(out, texts, nowMillis);
      }
    }
  }

  private static void zip(OutputStream out, Map<String, String> texts, long nowMillis)
      throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(out)) {
      for (Map.Entry<String, String> text : texts.entrySet()) {
        ZipEntry entry = new ZipEntry(text.getKey());
        entry.setTime(nowMillis);
        zip.putNextEntry(entry);
        zip.write(text.getValue().getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
      }
    }
  }

  private static void tar(OutputStream out, Map<String, String> texts, long nowMillis)
      throws IOException {
    try (GZIPOutputStream zipped = new GZIPOutputStream(out)) {
      for (Map.Entry<String, String> text : texts.entrySet()) {
        byte[] content = text.getValue().getBytes(StandardCharsets.UTF_8);
        zipped.write(header(text.getKey(), content.length, nowMillis / 1_000));
        zipped.write(Arrays.copyOf(content, roundUpToBlock(content.length)));
      }
      zipped.write(new byte[2 * BLOCK_BYTES]);
    }
  }

  private static int roundUpToBlock(int length) {
    return (length + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
  }

  private static byte[] header(String name, int size, long seconds) {
    byte[] header = new byte[BLOCK_BYTES];
    put(header, 0, name);
    put(header, MODE, "0000644");
    put(header, OWNER, "0000000");
    put(header, GROUP, "0000000");
    put(header, SIZE, Texts.format("%011o", size));
    put(header, TIME, Texts.format("%011o", seconds));
    put(header, CHECKSUM, " ".repeat(8));
    put(header, TYPE, "0");
    put(header, MAGIC, "ustar\u000000");
    int sum = 0;
    for (byte one : header) {
      sum += Byte.toUnsignedInt(one);
    }
    put(header, CHECKSUM, Texts.format("%06o\0 ", sum));
    return header;
  }

  private static void put(byte[] header, int offset, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(bytes, 0, header, offset, bytes.length);
  }
}
