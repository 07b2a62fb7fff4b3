package io.echofield.swarmkit.machine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads text files in /proc and /sys, and similar status files. Processes and devices can
 * disappear, so a missing or unreadable file is treated as empty.
 */
public final class KernelFiles {
  /** Maximum number of bytes read from a file; /proc/meminfo has about 1,500. */
  private static final int FILE_BYTES_MAX = 16_384;

  private KernelFiles() {}

  /** Reads the beginning of a small file as UTF-8. */
  public static Optional<String> readText(Path file) {
    return readText(file, FILE_BYTES_MAX);
  }

  public static Optional<String> readText(Path file, int bytesMax) {
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(new String(in.readNBytes(bytesMax), StandardCharsets.UTF_8));
    } catch (IOException e) {
      // Sensors may disappear or return I/O errors. Treat both as a missing file.
      return Optional.empty();
    }
  }

  /** Reads a file of any size, with one character for each byte. */
  public static String readAll(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      // The file's process has ended or belongs to another user, or this system has no such file.
      return "";
    }
  }

  /** Reads a table whose columns are separated by whitespace. */
  public static List<String[]> readRows(Path file) {
    return readAll(file).lines().map(line -> line.strip().split("\\s+")).toList();
  }

  /** Returns the word at a 0-based index after a line's label, such as {@code Uid:}. */
  public static Optional<String> wordAfter(String text, String label, int index) {
    return text.lines()
        .filter(line -> line.startsWith(label))
        .map(line -> line.substring(label.length()).strip().split("\\s+")[index])
        .findFirst();
  }

  /** Reads a file that contains one integer. */
  public static OptionalLong readLong(Path file) {
    try {
      Optional<String> text = readText(file);
      return text.isPresent()
          ? OptionalLong.of(Long.parseLong(text.get().strip()))
          : OptionalLong.empty();
    } catch (NumberFormatException e) {
      // The content is not a number, so treat the file as missing.
      return OptionalLong.empty();
    }
  }

  /** Returns the matching entries of a folder in the order of their names. */
  public static List<Path> list(Path folder, String glob) {
    try {
      return FolderListing.of(folder, glob);
    } catch (IOException e) {
      // This machine has no such device.
      return List.of();
    }
  }
}
