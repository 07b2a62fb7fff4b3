package io.echofield.swarmkit.feature.collect;

import java.io.IOException;
import java.nio.file.Path;

/** Gets the node the right to delete delivered files in folders of root. Thread-safe. */
public interface FolderRights {
  /**
   * Asks for it in a source's folder and its subfolders, one of which has denied it. Blocks; a
   * refusal is no error.
   */
  void request(String sourceFolder, Path denied) throws IOException;
}
