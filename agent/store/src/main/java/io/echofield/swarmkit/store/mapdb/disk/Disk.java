package io.echofield.swarmkit.store.mapdb.disk;

import io.echofield.swarmkit.store.FolderSync;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The file system as the store uses it. Everything that must survive a crash goes through this
 * interface, so tests can count operations, make one fail, or discard what was not forced.
 *
 * <p>Any operation except {@link DiskFile#force} throws {@link NoSpaceException} if the disk is
 * full.
 *
 * <p>One exception: a run's content is written through a mapping while the run is built. It becomes
 * durable with the {@link DiskFile#force} at the end. Thread-safe.
 */
public interface Disk {
  /** Returns the real file system. */
  static Disk real() {
    return RealDisk.INSTANCE;
  }

  /** Opens an existing file. */
  DiskFile openToRead(Path file) throws IOException;

  /** Opens a file; creates it if it is missing, and leaves none behind if opening fails. */
  DiskFile openToWrite(Path file) throws IOException;

  /** Returns the content of a file. */
  byte[] read(Path file) throws IOException;

  boolean exists(Path file);

  /** Returns the length of a file in bytes. */
  long size(Path file) throws IOException;

  /**
   * Returns the files of a folder whose names end with this suffix, sorted by name; empty if the
   * folder is missing.
   */
  List<Path> list(Path folder, String suffix) throws IOException;

  /** Returns the free space in a folder, in bytes; {@link Long#MAX_VALUE} if that is unknown. */
  long freeBytes(Path folder);

  /** Asks a copy-on-write file system to overwrite this empty file in place, if it can. */
  void disableCopyOnWrite(Path file);

  /** Creates a folder and its missing parents. */
  void makeFolder(Path folder) throws IOException;

  /**
   * Renames a file within its folder, replacing any existing one. Durable after {@link
   * #forceFolder}.
   */
  void rename(Path from, Path to) throws IOException;

  /** Deletes a file if it exists. Durable after {@link #forceFolder}. */
  void delete(Path file) throws IOException;

  /** Makes new names, renames and deletions in a folder durable; see {@link FolderSync}. */
  void forceFolder(Path folder) throws IOException;
}
