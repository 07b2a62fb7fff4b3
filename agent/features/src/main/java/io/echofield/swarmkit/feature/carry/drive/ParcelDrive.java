package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.data.io.FileTree;
import java.io.IOException;

/** A mounted drive, as far as parcels need it. */
public interface ParcelDrive {
  /**
   * Returns the folder with the swarm's files. The drive can be unmounted only while it is closed.
   */
  FileTree tree();

  /** Whether that folder exists, and is no symbolic link. */
  boolean hasTree();

  /** Lets everyone who may read the folder of a file read the file, as far as the drive allows. */
  void makeReadable(String path);

  boolean isReadOnly();

  long freeBytes() throws IOException;

  /** Returns the free space without the part that is kept for the ledger or for other programs. */
  long spareBytes() throws IOException;

  /** Called often while the drive is in use. Throws if the work must stop. */
  void onProgress() throws IOException;
}
