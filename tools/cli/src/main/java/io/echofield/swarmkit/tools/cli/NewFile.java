package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.security.UnixPermissions;
import io.echofield.swarmkit.store.FolderSync;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/**
 * A new file for a secret, which only its owner can read (0600). Never replaces a file.
 *
 * <p>The file exists, with space for the longest secret, before the secret is created: so a full
 * disk cannot lose it. {@link #close} deletes the file if nothing was written.
 */
public final class NewFile implements AutoCloseable {
  private static final int PAGE_BYTES = 65_536;

  private final Path path;
  private final FileChannel channel;
  private boolean isWritten;
  private long secretBytes;

  private NewFile(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
  }

  /** Creates the file with {@code bytesMax} bytes of reserved space. */
  public static NewFile createReserved(Path path, int bytesMax) {
    NewFile file = create(path);
    try {
      file.reserve(bytesMax);
      return file;
    } catch (IOException e) {
      file.close();
      throw new Failure(
          Exit.CANNOT_CREATE,
          "not enough space for %s; nothing was changed".formatted(path),
          Texts.format("free %d kB, or choose another location", (bytesMax + 999) / 1_000),
          e);
    }
  }

  /** Writes zeros, because a sparse file reserves no space. */
  private void reserve(int bytes) throws IOException {
    for (int done = 0; done < bytes; done += PAGE_BYTES) {
      Channels.newOutputStream(channel).write(new byte[Math.min(PAGE_BYTES, bytes - done)]);
    }
    channel.force(true);
  }

  private static NewFile create(Path path) {
    try {
      return new NewFile(
          path,
          FileChannel.open(
              path,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              UnixPermissions.creationAttributes(path, "rw-------")));
    } catch (FileAlreadyExistsException e) {
      throw new Failure(
          Exit.CANNOT_CREATE, path + " exists and was not changed", "choose another name", e);
    } catch (NoSuchFileException e) {
      throw new Failure(
          Exit.CANNOT_CREATE,
          "the folder for " + path + " does not exist",
          "create it, or choose another",
          e);
    } catch (IOException e) {
      throw failure(path, e);
    }
  }

  public void write(String text) {
    try {
      channel.position(0);
      append(text);
      secretBytes = channel.position();
      channel.truncate(secretBytes);
      channel.force(true);
      FolderSync.force(path.toAbsolutePath().getParent());
      isWritten = true;
    } catch (IOException e) {
      throw failure(path, e);
    }
  }

  /** Adds text after the secret; no space is reserved for it. */
  public void append(String text) throws IOException {
    Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Flushes the appended text to disk. */
  public void syncAppended() throws IOException {
    channel.force(true);
  }

  /** Truncates the file to the secret, discarding appended text. */
  public void dropAppended() {
    try {
      channel.truncate(secretBytes);
      channel.force(true);
    } catch (IOException e) {
      throw failure(path, e);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
      if (!isWritten) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw failure(path, e);
    }
  }

  private static Failure failure(Path path, IOException e) {
    return Failure.cannotWrite(
        path, e, "check the folder's owner and free space, or choose another one");
  }
}
