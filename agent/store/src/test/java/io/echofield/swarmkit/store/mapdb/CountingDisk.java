package io.echofield.swarmkit.store.mapdb;

import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.ForwardingDisk;
import java.io.IOException;
import java.nio.file.Path;

/** Uses the real file system; the n-th changing operation and all later ones fail. */
public final class CountingDisk extends ForwardingDisk {
  private int left = Integer.MAX_VALUE;

  public CountingDisk() {
    super(Disk.real());
  }

  public void failAfter(int operations) {
    left = operations;
  }

  private void change() throws IOException {
    if (left <= 0) {
      throw new IOException("Input/output error");
    }
    left--;
  }

  @Override
  public DiskFile openToWrite(Path file) throws IOException {
    change();
    return new Counted(super.openToWrite(file));
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    change();
    super.rename(from, to);
  }

  @Override
  public void delete(Path file) throws IOException {
    change();
    super.delete(file);
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    change();
    super.forceFolder(folder);
  }

  private final class Counted implements DiskFile {
    private final DiskFile file;

    Counted(DiskFile file) {
      this.file = file;
    }

    @Override
    public long length() throws IOException {
      return file.length();
    }

    @Override
    public void read(long at, byte[] to, int offset, int bytes) throws IOException {
      file.read(at, to, offset, bytes);
    }

    @Override
    public void close() throws IOException {
      file.close();
    }

    @Override
    public void setLength(long bytes) throws IOException {
      change();
      file.setLength(bytes);
    }

    @Override
    public void write(long at, byte[] from, int offset, int bytes) throws IOException {
      change();
      file.write(at, from, offset, bytes);
    }

    @Override
    public void force() throws IOException {
      change();
      file.force();
    }
  }
}
