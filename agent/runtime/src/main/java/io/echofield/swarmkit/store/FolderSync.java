package io.echofield.swarmkit.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Makes new names, renames and deletions in a folder durable, as far as its file system allows. */
public final class FolderSync {
  private FolderSync() {}

  /**
   * Syncs the folder's directory entries to disk, if the file system supports it.
   *
   * @throws IOException if the disk fails
   */
  public static void force(Path folder) throws IOException {
    // Skip read-only folders: they have no new entries, and syncing fails on squashfs and erofs.
    if (!Files.isWritable(folder)) {
      return;
    }
    try {
      sync(folder, StandardOpenOption.READ);
    } catch (AccessDeniedException e) {
      // The folder cannot be listed, or the system is Windows.
    } catch (IOException e) {
      if (!isFolderSyncUnsupported(folder)) {
        throw e;
      }
    }
  }

  /**
   * Whether the file system never syncs folders, like VirtualBox shared folders. Java distinguishes
   * this from a failing disk only by a translated message; but this error is permanent, and files
   * can still be synced.
   */
  private static boolean isFolderSyncUnsupported(Path folder) {
    try {
      sync(folder, StandardOpenOption.READ);
      return false;
    } catch (IOException again) {
      return canSyncFiles(folder);
    }
  }

  private static boolean canSyncFiles(Path folder) {
    try {
      Path trial = Files.createTempFile(folder, ".sync", null);
      try {
        Files.write(trial, new byte[1]);
        sync(trial, StandardOpenOption.WRITE);
        return true;
      } finally {
        Files.delete(trial);
      }
    } catch (IOException e) {
      return false;
    }
  }

  private static void sync(Path path, StandardOpenOption mode) throws IOException {
    try (FileChannel channel = FileChannel.open(path, mode)) {
      channel.force(true);
    }
  }
}
