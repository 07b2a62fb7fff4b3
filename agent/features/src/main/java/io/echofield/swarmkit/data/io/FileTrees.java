package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;

/** Opens folders as {@link FileTree}s. Thread-safe, because each caller gets its own tree. */
public interface FileTrees {
  /**
   * The machine's own file system. An interrupt fails only reads, writes and syncs, with an {@link
   * IOException}.
   */
  FileTrees REAL =
      new FileTrees() {
        @Override
        public boolean exists(Path folder) {
          return Files.isDirectory(folder);
        }

        @Override
        public void createPrivate(Path folder) throws IOException {
          PrivateText.ensureFolder(folder);
        }

        @Override
        public FileTree open(Path folder, RealFileTree.Opener opener) {
          return new RealFileTree(folder, opener, /* cancellable= */ false);
        }
      };

  boolean exists(Path folder);

  /**
   * Creates a folder for the node's user alone if it is missing, and throws if others may write to
   * it.
   */
  void createPrivate(Path folder) throws IOException;

  /** Opens a folder that needs the checks of {@code opener}, which runs at the first use. */
  FileTree open(Path folder, RealFileTree.Opener opener);

  /** Opens an existing folder, whose own path may contain symbolic links. */
  default FileTree open(Path folder) throws IOException {
    // Opening a pipe would block for ever.
    if (!exists(folder)) {
      throw new NoSuchFileException(folder.toString());
    }
    return open(folder, () -> new RealFileTree.Root(OpenFolder.at(folder), Set.of()));
  }
}
