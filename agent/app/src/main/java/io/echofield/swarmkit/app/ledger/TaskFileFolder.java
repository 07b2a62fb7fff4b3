package io.echofield.swarmkit.app.ledger;

import io.echofield.swarmkit.core.ledger.TaskFiles;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps computed task states on disk: the ledger's in-memory state in one file, and the files of
 * finished tasks in a folder beside it.
 *
 * <p>Every file begins with a table that has the position, length and CRC-32 of each of its parts.
 * Thread-safe.
 */
final class TaskFileFolder implements TaskFiles {
  private static final Logger LOG = LoggerFactory.getLogger(TaskFileFolder.class);
  private static final int TABLE_ROW_BYTES = 3 * Integer.BYTES;

  /** Minimum free disk space, reserved for the store. */
  private static final long FREE_BYTES_MIN = 64L << 20;

  /** Maximum size of a part. A node with this heap size cannot have written a larger one. */
  private static final long READ_BYTES_MAX =
      Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 3);

  private final Path memoryFile;
  private final Path folder;

  TaskFileFolder(Path memoryFile, Path folder) {
    this.memoryFile = memoryFile;
    this.folder = folder;
  }

  @Override
  public Optional<ByteBuffer> loadSnapshot() {
    return Files.exists(memoryFile)
        ? read(memoryFile, 0, 1).map(parts -> parts.getFirst())
        : Optional.empty();
  }

  @Override
  public OptionalLong add(Supplier<List<ByteBuffer>> parts) {
    long number = ThreadLocalRandom.current().nextLong();
    try {
      requireFreeSpace();
      Files.createDirectories(folder);
      write(path(number), parts.get());
      return OptionalLong.of(number);
    } catch (IOException e) {
      LOG.debug("folded-tasks=not-kept reason=\"{}\"", e.toString());
      return OptionalLong.empty();
    }
  }

  @Override
  public boolean has(long file) {
    return Files.isRegularFile(path(file));
  }

  @Override
  public Optional<List<ByteBuffer>> read(long file, int firstPart, int parts) {
    return read(path(file), firstPart, parts);
  }

  /** Replaces the saved in-memory state, after syncing the new task files that it refers to. */
  void save(ByteBuffer content, Collection<Long> newFiles) throws IOException {
    requireFreeSpace();
    for (long file : newFiles) {
      if (has(file)) {
        fsync(path(file));
      }
    }
    try (AtomicFile draft = AtomicFile.beside(memoryFile)) {
      write(draft.path(), List.of(content));
      draft.commitWithoutFolderSync(memoryFile);
    }
  }

  /** Returns all files of finished tasks, including those that are no longer used. */
  List<Path> list() throws IOException {
    return FolderListing.orEmpty(folder).stream().filter(Files::isRegularFile).toList();
  }

  Path path(long file) {
    return folder.resolve(HexFormat.of().toHexDigits(file));
  }

  private void requireFreeSpace() throws IOException {
    if (memoryFile.toAbsolutePath().getParent().toFile().getUsableSpace() < FREE_BYTES_MIN) {
      throw new IOException("the disk is nearly full");
    }
  }

  private static void write(Path file, List<ByteBuffer> parts) throws IOException {
    ByteBuffer table = ByteBuffer.allocate(parts.size() * TABLE_ROW_BYTES);
    int offset = table.capacity();
    for (ByteBuffer part : parts) {
      table.putInt(offset).putInt(part.remaining()).putInt(checksum(offset, part));
      offset += part.remaining();
    }
    try (FileOutputStream out = new FileOutputStream(file.toFile())) {
      out.write(table.array());
      for (ByteBuffer part : parts) {
        int from = part.arrayOffset() + part.position();
        out.write(part.array(), from, part.remaining());
      }
    } catch (IOException e) {
      Files.deleteIfExists(file);
      throw e;
    }
  }

  private static void fsync(Path file) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      open.getFD().sync();
    }
  }

  private static Optional<List<ByteBuffer>> read(Path file, int firstPart, int parts) {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "r")) {
      ByteBuffer table = read(open, firstPart * TABLE_ROW_BYTES, parts * TABLE_ROW_BYTES);
      List<ByteBuffer> found = new ArrayList<>();
      while (table.hasRemaining()) {
        int offset = table.getInt();
        ByteBuffer part = read(open, offset, table.getInt());
        if (table.getInt() != checksum(offset, part)) {
          throw new IOException("the file is damaged or from another version");
        }
        found.add(part);
      }
      return Optional.of(found);
    } catch (IOException e) {
      LOG.info("folded-tasks=not-read file={} reason=\"{}\"", file, e.getMessage());
      return Optional.empty();
    }
  }

  private static ByteBuffer read(RandomAccessFile file, int offset, int bytes) throws IOException {
    if (offset < 0
        || bytes < 0
        || bytes > READ_BYTES_MAX
        || (long) offset + bytes > file.length()) {
      throw new IOException("the file is damaged or from another version");
    }
    byte[] content = new byte[bytes];
    file.seek(offset);
    file.readFully(content);
    return ByteBuffer.wrap(content);
  }

  /**
   * Computes the CRC-32 of a part and its offset. The offset keeps a zero-filled table from looking
   * like a valid table of empty parts.
   */
  private static int checksum(int offset, ByteBuffer part) {
    CRC32 checksum = new CRC32();
    checksum.update(ByteBuffer.allocate(Integer.BYTES).putInt(offset).array());
    checksum.update(part.duplicate());
    return (int) checksum.getValue();
  }
}
