package io.echofield.swarmkit.feature.carry.drive;

import java.io.IOException;
import java.nio.file.Path;

/** A mounted drive, as far as parcels need it. */
public interface ParcelDrive {
  /** Returns the folder with the swarm's files. */
  Path folder();

  boolean isReadOnly();

  long freeBytes() throws IOException;

  /** Returns the free space without the part that is kept for the ledger or for other programs. */
  long spareBytes() throws IOException;

  /** Called often while the drive is in use. Throws if the work must stop. */
  void onProgress() throws IOException;
}
