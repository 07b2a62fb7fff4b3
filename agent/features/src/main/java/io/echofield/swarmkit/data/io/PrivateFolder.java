package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A folder of the node's own, which counts as empty while it is missing. Each call opens it again,
 * so threads share no state and nothing stays open. Thread-safe.
 */
public final class PrivateFolder {
  private final FileTrees disk;
  private final Path path;
  private volatile boolean nameSynced;

  public PrivateFolder(FileTrees disk, Path path) {
    this.disk = disk;
    this.path = path;
  }

  public Path resolve(String name) {
    return path.resolve(name);
  }

  public boolean exists() {
    return disk.exists(path);
  }

  /** Opens the folder, and creates it if it is missing. */
  public FileTree open() throws IOException {
    disk.createPrivate(path);
    if (!nameSynced) {
      // A process may have been killed while it created the folder.
      try (FileTree parent = openParent()) {
        parent.syncFolder("");
      }
      nameSynced = true;
    }
    return disk.open(path);
  }

  /** Returns a file's attributes; empty if it is missing or cannot be examined. */
  public Optional<FileTree.Stat> stat(String name) {
    try (FileTree tree = disk.open(path)) {
      return tree.stat(name);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns 0 if {@link #stat} is empty. */
  public long modifiedMillis(String name) {
    return stat(name).map(file -> TimeUnit.NANOSECONDS.toMillis(file.modifiedNanos())).orElse(0L);
  }

  public void setModifiedMillis(String name, long millis) throws IOException {
    try (FileTree tree = disk.open(path)) {
      tree.setModifiedMillis(name, millis);
    }
  }

  public List<String> names() throws IOException {
    try (FileTree tree = disk.open(path)) {
      return tree.entries("");
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  public FileTree.Handle openToRead(String name) throws IOException {
    try (FileTree tree = disk.open(path)) {
      return tree.openToRead(name);
    }
  }

  /** Returns the content of a file that is opened for each read. */
  public Manifest.Content content(String name) {
    return (offset, length) -> {
      try (FileTree.Handle file = openToRead(name)) {
        return file.read(offset, length);
      }
    };
  }

  /** Returns the beginning of a file; empty if it is missing. */
  public Optional<Bytes> read(String name, int bytesMax) throws IOException {
    if (stat(name).isEmpty()) {
      return Optional.empty();
    }
    try (FileTree.Handle file = openToRead(name)) {
      return Optional.of(file.read(0, (int) Math.min(bytesMax, file.size())));
    }
  }

  /** Like {@link #read}, for UTF-8. */
  public Optional<String> readText(String name, int bytesMax) throws IOException {
    return read(name, bytesMax).map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8));
  }

  /** Replaces a file atomically and durably. */
  public void writeText(String name, String text) throws IOException {
    try (FileTree tree = open()) {
      tree.replaceIfRoom(name + ".new", name, Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8)));
    }
  }

  /** Deletes a file if it exists. The deletion is not synced. */
  public void delete(String name) throws IOException {
    try (FileTree tree = disk.open(path)) {
      tree.delete(name);
    } catch (NoSuchFileException e) {
      // The folder is missing, or another thread was faster.
    }
  }

  public void deleteIfEmpty() throws IOException {
    if (exists() && names().isEmpty()) {
      try (FileTree parent = openParent()) {
        parent.delete(path.getFileName().toString());
      }
    }
  }

  private FileTree openParent() throws IOException {
    return disk.open(path.toAbsolutePath().getParent());
  }
}
