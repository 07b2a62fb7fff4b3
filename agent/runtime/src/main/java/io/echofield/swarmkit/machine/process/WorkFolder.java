package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The folder in which a program runs: the root folder, or a temporary one that is deleted
 * afterwards.
 *
 * @param own whether it is deleted on close
 */
record WorkFolder(Path path, boolean own) implements AutoCloseable {
  static WorkFolder root() {
    return new WorkFolder(Path.of("/"), false);
  }

  /** Creates a folder that only this user can enter. */
  static WorkFolder create() throws IOException {
    return new WorkFolder(Files.createTempDirectory("echofield-run-"), true);
  }

  /** Like {@link #create}, but returns the root folder if the disk is full. */
  static WorkFolder fresh() {
    try {
      return create();
    } catch (IOException e) {
      // The program may be needed because of the full disk.
      return root();
    }
  }

  @Override
  public void close() {
    if (!own) {
      return;
    }
    try {
      FolderRemoval.remove(path);
    } catch (IOException e) {
      // The rest stays in the system's folder for temporary files, which is cleaned regularly.
      return;
    }
  }
}
