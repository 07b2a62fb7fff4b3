package io.echofield.swarmkit.store.mapdb.disk;

import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** A required write failed because the file system is read-only. */
public final class ReadOnlyException extends FileSystemException {
  private static final long serialVersionUID = 1L;

  ReadOnlyException(Path file) {
    super(file.toString(), null, "the file system is read-only");
  }
}
