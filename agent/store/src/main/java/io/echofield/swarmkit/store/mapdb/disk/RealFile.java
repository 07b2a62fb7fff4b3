package io.echofield.swarmkit.store.mapdb.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;

/**
 * A file of the machine's file system.
 *
 * <p>Reads and writes bypass the channel, because an interrupt would close it. {@code force} needs
 * the channel, so after an interrupt it opens the file again and retries.
 */
final class RealFile implements DiskFile {
  private final Path path;
  private final String mode;
  private RandomAccessFile file;

  RealFile(Path path, String mode) throws IOException {
    this.path = path;
    this.mode = mode;
    this.file = new RandomAccessFile(path.toFile(), mode);
  }

  @Override
  public long length() throws IOException {
    return file.length();
  }

  @Override
  public void setLength(long bytes) throws IOException {
    try {
      file.setLength(bytes);
    } catch (IOException e) {
      throw RealDisk.classifyWriteFailure(path, e);
    }
  }

  @Override
  public void read(long position, byte[] to, int offset, int bytes) throws IOException {
    file.seek(position);
    file.readFully(to, offset, bytes);
  }

  @Override
  public void write(long position, byte[] from, int offset, int bytes) throws IOException {
    file.seek(position);
    try {
      file.write(from, offset, bytes);
    } catch (IOException e) {
      throw RealDisk.classifyWriteFailure(path, e);
    }
  }

  @Override
  public void force() throws IOException {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          // fdatasync; it covers a changed length too.
          file.getChannel().force(false);
          return;
        } catch (ClosedByInterruptException e) {
          interrupted |= Thread.interrupted();
          file.close();
          file = new RandomAccessFile(path.toFile(), mode);
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
