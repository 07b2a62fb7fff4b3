package io.echofield.swarmkit.store.mapdb.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Lets a store open on a read-only file system.
 *
 * <p>On such a file system, opening the store skips clean-up: it neither truncates nor deletes
 * files, so the next open finds them again. Required writes fail with {@link ReadOnlyException}.
 */
public final class ReadableDisk extends ForwardingDisk {
  private volatile boolean readOnly;

  public ReadableDisk(Disk disk) {
    super(disk);
  }

  /**
   * Sets whether the file system is read-only. Call when opening the store, before changing
   * anything.
   */
  public void setReadOnly(boolean value) {
    readOnly = value;
  }

  public boolean isReadOnly() {
    return readOnly;
  }

  @Override
  public DiskFile openToWrite(Path file) throws IOException {
    if (!readOnly) {
      return super.openToWrite(file);
    }
    return new ReadOnlyFile(file, exists(file) ? Optional.of(openToRead(file)) : Optional.empty());
  }

  @Override
  public void delete(Path file) throws IOException {
    if (!readOnly) {
      super.delete(file);
    }
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    if (!readOnly) {
      super.forceFolder(folder);
    }
  }

  /** A file on a read-only disk; {@code file} is empty if it is missing. */
  private static final class ReadOnlyFile implements DiskFile {
    private final Path path;
    private final Optional<DiskFile> file;

    ReadOnlyFile(Path path, Optional<DiskFile> file) {
      this.path = path;
      this.file = file;
    }

    @Override
    public long length() throws IOException {
      return file.isPresent() ? file.get().length() : 0;
    }

    @Override
    public void setLength(long bytes) {}

    @Override
    public void read(long position, byte[] to, int offset, int bytes) throws IOException {
      file.orElseThrow(() -> new ReadOnlyException(path)).read(position, to, offset, bytes);
    }

    @Override
    public void write(long position, byte[] from, int offset, int bytes) throws IOException {
      throw new ReadOnlyException(path);
    }

    @Override
    public void force() {}

    @Override
    public void close() throws IOException {
      if (file.isPresent()) {
        file.get().close();
      }
    }
  }
}
