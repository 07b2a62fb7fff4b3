package io.echofield.swarmkit.feature.history;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.machine.FolderListing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Stores samples in files {@code NAME-1}, {@code NAME-2} and so on, and deletes the oldest when all
 * together are too large.
 *
 * <p>A file begins with its version, followed by blocks, each with its length and checksum. An
 * incomplete block at the end, left by a crash, is ignored, and the next block starts a new file.
 * Not thread-safe.
 */
final class Ring {
  private static final int MAGIC = 0x45464800; // "EFH", followed by a version byte.
  private static final int BLOCK_BYTES_MAX = 1 << 20;

  /**
   * Maximum number of files. The size limit alone is not enough, because crashes leave short files.
   */
  private static final int FILES_MAX = 64;

  private final Path folder;
  private final String name;
  private final Pattern namePattern;
  private final long fileBytes;
  private final long bytesMax;

  /**
   * Whether the newest file can be appended to; false until this process has created or validated a
   * file.
   */
  private boolean appendable;

  Ring(Path folder, String name, long bytesMax) {
    this.folder = folder;
    this.name = name;
    this.namePattern = Pattern.compile(Pattern.quote(name) + "-([0-9]{1,9})");
    this.bytesMax = bytesMax;
    this.fileBytes = bytesMax / 8;
  }

  /** Receives each block, oldest first. */
  interface Reader {
    void read(List<Sample> samples);
  }

  /** Reads the newest files, each up to its first damaged block. */
  void read(int filesMax, Reader reader) throws IOException {
    List<Path> all = List.copyOf(files().values());
    for (Path file : Tails.last(all, filesMax)) {
      var _ = read(file, reader);
    }
  }

  Optional<Sample> oldest() throws IOException {
    List<Sample> found = new ArrayList<>();
    for (Path file : files().values()) {
      var _ = read(file, samples -> samples.stream().limit(1).forEach(found::add));
      if (!found.isEmpty()) {
        break;
      }
    }
    return found.stream().findFirst();
  }

  /** Reads a file; returns whether it is intact, of this version, and can be continued. */
  private static boolean read(Path file, Reader reader) throws IOException {
    if (Files.size(file) > 2L * BLOCK_BYTES_MAX) {
      return false; // Too large to have been written by this class.
    }
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    if (bytes.remaining() < Integer.BYTES || bytes.getInt() != MAGIC + SampleCodec.VERSION) {
      return false;
    }
    while (bytes.hasRemaining()) {
      if (bytes.remaining() < 2 * Integer.BYTES) {
        return false;
      }
      int length = bytes.getInt();
      int checksum = bytes.getInt();
      if (length <= 0 || length > bytes.remaining()) {
        return false;
      }
      byte[] block = new byte[length];
      bytes.get(block);
      if (checksum(block) != checksum) {
        return false;
      }
      try {
        reader.read(SampleCodec.decode(block));
      } catch (IOException e) {
        return false;
      }
    }
    return true;
  }

  /**
   * Adds samples, and deletes old files if necessary.
   *
   * @throws IOException if the write fails, in which case no sample is stored
   */
  void append(List<Sample> samples) throws IOException {
    byte[] block = SampleCodec.encode(samples);
    Files.createDirectories(folder);
    SortedMap<Integer, Path> files = files();
    Path newest = files.isEmpty() ? null : files.get(files.lastKey());
    if (newest != null && !appendable) {
      appendable = isIntact(newest);
    }
    boolean startNewFile =
        newest == null || !appendable || Files.size(newest) + block.length > fileBytes;
    ByteBuffer bytes = ByteBuffer.allocate(3 * Integer.BYTES + block.length);
    if (startNewFile) {
      newest = folder.resolve(name + "-" + (files.isEmpty() ? 1 : files.lastKey() + 1));
      shrink(List.copyOf(files.values()), block.length);
      bytes.putInt(MAGIC + SampleCodec.VERSION);
    }
    bytes.putInt(block.length).putInt(checksum(block)).put(block).flip();
    appendable = false;
    try (FileChannel channel =
        startNewFile
            ? FileChannel.open(newest, CREATE_NEW, WRITE)
            : FileChannel.open(newest, APPEND, WRITE)) {
      long before = channel.size();
      try {
        while (bytes.hasRemaining()) {
          channel.write(bytes);
        }
        appendable = true;
      } finally {
        if (!appendable && !startNewFile) {
          channel.truncate(before);
        }
      }
    } finally {
      if (!appendable && startNewFile) {
        Files.deleteIfExists(newest);
      }
    }
  }

  private static boolean isIntact(Path file) {
    try {
      return read(file, samples -> {});
    } catch (IOException e) {
      return false;
    }
  }

  /** Deletes the oldest files until there is room for another one. */
  private void shrink(List<Path> files, long more) throws IOException {
    List<Path> left = new ArrayList<>(files);
    long bytes = Math.max(fileBytes, more);
    for (Path file : left) {
      bytes += Files.size(file);
    }
    while (!left.isEmpty() && (bytes > bytesMax || left.size() >= FILES_MAX)) {
      Path oldest = left.removeFirst();
      bytes -= Files.size(oldest);
      Files.delete(oldest);
    }
  }

  private SortedMap<Integer, Path> files() throws IOException {
    SortedMap<Integer, Path> found = new TreeMap<>();
    for (Path file : FolderListing.orEmpty(folder)) {
      Matcher matcher = namePattern.matcher(file.getFileName().toString());
      if (matcher.matches()) {
        found.put(Integer.valueOf(matcher.group(1)), file);
      }
    }
    return found;
  }

  private static int checksum(byte[] block) {
    CRC32 checksum = new CRC32();
    checksum.update(block);
    return (int) checksum.getValue();
  }
}
