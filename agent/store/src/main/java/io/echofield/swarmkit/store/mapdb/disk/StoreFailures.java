package io.echofield.swarmkit.store.mapdb.disk;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.ExceptionCauses;
import io.echofield.swarmkit.store.StoreException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Converts I/O errors to messages that an operator can act on. */
public final class StoreFailures {
  private StoreFailures() {}

  /** Free space above which a disk-full error is attributed to exhausted quota or inodes. */
  private static final long AMPLE_BYTES = 16L << 20;

  public static boolean noSpace(Throwable failure) {
    return ExceptionCauses.has(failure, NoSpaceException.class);
  }

  public static StoreException noSpace(Path folder, IOException cause) {
    return new StoreException(StoreException.Reason.NO_SPACE, noSpaceText(folder), cause);
  }

  public static String noSpaceText(Path folder) {
    return "no space left for the ledger in %s: %s, nothing was lost"
        .formatted(
            folder, hasFreeSpace(folder) ? "its quota or inodes are used up" : "free up space");
  }

  /** Returns the error for a compaction that would fill the disk. */
  public static StoreException noSpaceToCompact(Path folder, long neededBytes, long freeBytes) {
    return new StoreException(
        StoreException.Reason.NO_SPACE,
        Texts.format(
            "compacting the ledger in %s needs %d MB for a copy, but only %d MB are free;"
                + " nothing was lost",
            folder, neededBytes / 1_000_000 + 1, freeBytes / 1_000_000));
  }

  private static boolean hasFreeSpace(Path folder) {
    try {
      return Files.getFileStore(folder).getUsableSpace() > AMPLE_BYTES;
    } catch (IOException e) {
      return false;
    }
  }

  public static StoreException damaged(Path file, long offset, String detail) {
    return new StoreException(
        StoreException.Reason.DAMAGED,
        Texts.format(
            "%s is damaged at byte %d: %s; echofield ledger repair recovers the intact data",
            file, offset, detail));
  }

  /** Returns the error for an I/O failure while the store is in use. */
  public static StoreException duringOperation(Path folder, String operation, IOException cause) {
    if (noSpace(cause)) {
      return noSpace(folder, cause);
    }
    return new StoreException(
        StoreException.Reason.IO,
        "the disk failed while %s in %s: %s".formatted(operation, folder, reasonOf(cause)),
        cause);
  }

  /** Returns the error for an I/O failure while opening the store. */
  public static StoreException duringOpen(Path folder, IOException cause) {
    if (isNotWritable(cause)) {
      return new StoreException(
          StoreException.Reason.NOT_WRITABLE,
          "the data folder %s cannot be created or written: %s".formatted(folder, reasonOf(cause)),
          cause);
    }
    return duringOperation(folder, "opening the store", cause);
  }

  /** Whether a file could not be opened, created or renamed; Java uses these types for that. */
  private static boolean isNotWritable(IOException cause) {
    return cause instanceof FileSystemException || cause instanceof FileNotFoundException;
  }

  private static String reasonOf(IOException cause) {
    return switch (cause) {
      case FileAlreadyExistsException _ -> "a file with that name exists";
      case AccessDeniedException _ -> "permission denied";
      case FileSystemException failure when failure.getReason() != null -> failure.getReason();
      default -> String.valueOf(cause.getMessage());
    };
  }
}
