package io.echofield.swarmkit.feature.collect.files;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.machine.mount.FolderDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Notices that a folder's disk is not mounted, also after a restart and without {@code /etc/fstab}.
 * A file has the folder's path and its mount point, each on a line. Deleting that file gives the
 * disk up, even while the node runs. Not thread-safe.
 */
public final class RememberedDisk {
  private final FolderDisk disk;
  private final String firstLine;
  private final FileTree state;
  private final String file;

  /** The mount point, while it cannot be saved. */
  private Optional<Path> unsaved = Optional.empty();

  public RememberedDisk(FolderDisk disk, FileTree state, String file) {
    this.disk = disk;
    this.firstLine = disk.folder() + "\n";
    this.state = state;
    this.file = file;
  }

  /** Returns the folder's disk if it is missing, and otherwise remembers it. */
  public Optional<FolderDisk.MissingDisk> check() throws IOException {
    Optional<FolderDisk.MissingDisk> missing = disk.findMissingDisk();
    Optional<Path> point = disk.mountPoint();
    if (missing.isPresent() || point.isEmpty()) {
      return missing;
    }
    try (state) {
      // A symbolic link may lead to another disk by now.
      Path expected =
          (unsaved.isPresent() ? unsaved : read())
              .filter(disk.realPath()::startsWith)
              .orElse(point.get().getRoot());
      if (!point.get().startsWith(expected)) {
        return Optional.of(new FolderDisk.MissingDisk(expected, false));
      } else if (unsaved.isPresent() || !point.get().equals(expected)) {
        save(point.get());
      }
      return Optional.empty();
    }
  }

  private Optional<Path> read() throws IOException {
    try {
      return state
          .readAll(file)
          .map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8))
          .filter(text -> text.startsWith(firstLine + "/") && text.endsWith("\n"))
          .map(text -> Path.of(text.substring(firstLine.length(), text.length() - 1)));
    } catch (InvalidPathException e) {
      return Optional.empty(); // The file is damaged.
    }
  }

  private void save(Path point) {
    try {
      state.replace(
          file + ".new",
          file,
          Bytes.copyOf((firstLine + point + "\n").getBytes(StandardCharsets.UTF_8)));
      unsaved = Optional.empty();
    } catch (IOException e) {
      // A full disk must not stop the deliveries that make room on it.
      unsaved = Optional.of(point);
    }
  }
}
