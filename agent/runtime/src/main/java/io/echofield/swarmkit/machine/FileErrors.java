package io.echofield.swarmkit.machine;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/** Describes file system errors for users. Java's own messages are often just the path. */
public final class FileErrors {
  /** Free space below which a disk is considered full, since even a small file may not fit. */
  private static final long LOW_SPACE_BYTES = 64 << 10;

  private FileErrors() {}

  public static String of(IOException e) {
    return switch (e) {
      case AccessDeniedException _ -> "permission denied";
      case NoSuchFileException _ -> "no such file or folder";
      case FileAlreadyExistsException _, NotDirectoryException _ -> "a file is in the way";
      case FileSystemException system when system.getReason() != null -> system.getReason();
      default -> e.getMessage() == null ? e.toString() : e.getMessage();
    };
  }

  /** Returns advice for fixing a failed write to a file or folder. */
  public static String advice(Path target, IOException e) {
    if (e instanceof AccessDeniedException) {
      return "check its owner and permissions";
    }
    // Query the file system instead of parsing the exception's message, which is localised.
    try {
      FileStore disk = Files.getFileStore(nearestFolder(target.toAbsolutePath()));
      if (disk.isReadOnly()) {
        return "make the disk writable again; dmesg may say why it is read-only";
      }
      return disk.getUsableSpace() < LOW_SPACE_BYTES
          ? "free disk space there"
          : "check the disk (dmesg), and the quota if it has one";
    } catch (IOException failing) {
      return "check the disk (dmesg)";
    }
  }

  /** Returns the folder itself, or else its nearest ancestor that this user can see. */
  public static Path nearestFolder(Path folder) {
    Path candidate = folder;
    while (!Files.isDirectory(candidate) && candidate.getParent() != null) {
      candidate = candidate.getParent();
    }
    return candidate;
  }
}
