package io.echofield.swarmkit.feature.collect.files;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.machine.mount.FolderDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the mount point that a {@link FolderDisk} expects, so that it survives a restart. A missing
 * disk is given up when the owner changes the folder's setting or deletes the file. Not
 * thread-safe.
 *
 * <p>The file has a line each for the folder, its mount point and, while the disk is missing, a
 * hash of the setting.
 */
public final class RememberedDisk {
  private static final Logger LOG = LoggerFactory.getLogger(RememberedDisk.class);

  private final FolderDisk disk;
  private final String settingHash;
  private final FileTree state;
  private final String file;

  /** The file's content, while it cannot be saved. */
  private Optional<Expected> unsaved = Optional.empty();

  /** {@code missedWith} is the hash of the setting, or empty while the disk is present. */
  private record Expected(Path point, String missedWith) {}

  public RememberedDisk(FolderDisk disk, String setting, FileTree state, String file) {
    this.disk = disk;
    this.settingHash = Integer.toHexString(setting.hashCode());
    this.state = state;
    this.file = file;
  }

  /** Returns the folder's disk if it is missing, and otherwise remembers it. */
  public Optional<FolderDisk.MissingDisk> check() throws IOException {
    try (state) {
      Path real = disk.realPath();
      // A symbolic link may lead to another disk by now.
      Expected before =
          (unsaved.isPresent() ? unsaved : read())
              .filter(saved -> real.startsWith(saved.point()))
              .orElse(new Expected(real.getRoot(), ""));
      boolean isGivenUp = !List.of("", settingHash).contains(before.missedWith());
      disk.expectMount(isGivenUp ? Optional.empty() : Optional.of(before.point()));
      Optional<FolderDisk.MissingDisk> missing = disk.findMissingDisk();
      Expected now =
          missing.isPresent()
              ? new Expected(before.point(), settingHash)
              : new Expected(
                  disk.mountPoint()
                      .filter(point -> isGivenUp || point.startsWith(before.point()))
                      .orElse(before.point()),
                  "");
      if (!now.point().startsWith(before.point())) {
        LOG.warn("folder={} disk={} state=given-up", disk.folder(), before.point());
      }
      if (unsaved.isPresent() || !now.equals(before)) {
        save(now);
      }
      return missing;
    }
  }

  private Optional<Expected> read() throws IOException {
    String firstLine = disk.folder() + "\n";
    try {
      return state
          .readAll(file)
          .map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8))
          .filter(text -> text.startsWith(firstLine + "/") && text.endsWith("\n"))
          .map(text -> text.substring(firstLine.length()).split("\n", -1))
          .map(lines -> new Expected(Path.of(lines[0]), lines[1]));
    } catch (InvalidPathException e) {
      return Optional.empty(); // The file is damaged.
    }
  }

  private void save(Expected expected) {
    String text = disk.folder() + "\n" + expected.point() + "\n" + expected.missedWith() + "\n";
    try {
      state.replace(file + ".new", file, Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8)));
      unsaved = Optional.empty();
    } catch (IOException e) {
      // A full disk must not stop the deliveries that make room on it.
      unsaved = Optional.of(expected);
    }
  }
}
