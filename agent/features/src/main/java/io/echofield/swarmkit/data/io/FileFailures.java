package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.machine.FileErrors;
import java.nio.file.FileSystemException;
import java.util.Objects;

/** Describes failed file operations. */
public final class FileFailures {
  private FileFailures() {}

  /** Returns a user-facing reason why a file could not be read or written. */
  public static String reason(Exception e) {
    return e instanceof FileSystemException file
        ? file.getFile() + ": " + FileErrors.of(file)
        : Objects.requireNonNullElseGet(e.getMessage(), e::toString);
  }
}
