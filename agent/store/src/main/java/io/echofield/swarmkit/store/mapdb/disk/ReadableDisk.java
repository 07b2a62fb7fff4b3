package io.echofield.swarmkit.store.mapdb.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Lets a store open on a read-only file system.
 *
 * <p>There, opening skips clean-up: it neither truncates nor deletes files, so the next open finds
 * them again. Required writes fail with {@link ReadOnlyException}.
 */
public final class ReadableDisk extends ForwardingDisk {
  private volatile boolean readOnly;

  public ReadableDisk(Disk disk) {
    super(disk);
  }

  /** Called by each open before it changes anything. */
  public void setReadOnly(boolean now) {
    readOnly = now;
  }

  public boolean isReadOnly() {
    return readOnly;
  }

  @Override
  public DiskFile openToWrite(Path file) throws IOException {
    if (!readOnly) {
      return super.openToWrite(file);
    }
    return exists(file) ? new Kept(file, openToRead(file)) : new Missing(file);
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

  /** An existing file on a read-only disk. */
  private static final class Kept extends ForwardingFile {
    private final Path path;

    Kept(Path path, DiskFile file) {
      super(file);
      this.path = path;
    }

    @Override
    public void setLength(long bytes) {}

    @Override
    public void write(long at, byte[] from, int offset, int bytes) throws IOException {
      throw new ReadOnlyException(path);
    }

    @Override
    public void force() {}
  }

  /** A missing file on a read-only disk. */
  private record Missing(Path path) implements DiskFile {
    @Override
    public long length() {
      return 0;
    }

    @Override
    public void setLength(long bytes) {}

    @Override
    public void read(long at, byte[] to, int offset, int bytes) throws IOException {
      throw new ReadOnlyException(path);
    }

    @Override
    public void write(long at, byte[] from, int offset, int bytes) throws IOException {
      throw new ReadOnlyException(path);
    }

    @Override
    public void force() {}

    @Override
    public void close() {}
  }
}
