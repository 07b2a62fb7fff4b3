package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.core.id.Bytes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The files below one folder. All disk access of the data layer goes through it, so that tests can
 * discard what was not synced.
 *
 * <p>Paths are relative, and the empty path is the folder itself. No file is opened through a
 * symbolic link. Not thread-safe.
 */
public interface FileTree extends Closeable {
  /** The mode of a file that only the node's user may read. */
  int PRIVATE = 0600;

  /** The file type. {@code OTHER} covers symbolic links, devices, pipes and protected files. */
  enum Kind {
    FILE,
    FOLDER,
    OTHER
  }

  /**
   * The attributes of a file.
   *
   * @param fingerprint a non-zero value that changes with every write, even if size and
   *     modification time do not
   * @param inode stays the same when the file is renamed, but may be reused once it is deleted
   */
  record Stat(Kind kind, long size, long modifiedNanos, long fingerprint, int mode, long inode) {
    public boolean isFile() {
      return kind == Kind.FILE;
    }

    public boolean isFolder() {
      return kind == Kind.FOLDER;
    }
  }

  /** The size of a disk, and its free space with and without the reserve for other programs. */
  record Space(long totalBytes, long freeBytes, long spareBytes) {}

  /** An open file. */
  interface Handle extends Manifest.Content, Closeable {
    long size() throws IOException;

    void write(long offset, Bytes bytes) throws IOException;

    void truncate(long size) throws IOException;

    /** Syncs the file's content and attributes, but not its directory entry. */
    void sync() throws IOException;
  }

  /** Receives the paths in a folder. */
  interface Visitor {
    void visit(String path) throws IOException;
  }

  /** Returns the attributes of a file; empty if it does not exist. */
  Optional<Stat> stat(String path) throws IOException;

  /** Visits the entries of a folder in any order, without holding their list in memory. */
  void list(String folder, Visitor visitor) throws IOException;

  Handle openToRead(String path) throws IOException;

  /** Opens a file for reading and writing, and creates it with this mode if it is missing. */
  Handle openToWrite(String path, int mode) throws IOException;

  void setModified(String path, long nanos) throws IOException;

  /** Creates a folder whose parent exists. */
  void createFolder(String path) throws IOException;

  /** Renames a file or folder atomically, replacing any file of the new name. */
  void rename(String from, String to) throws IOException;

  /** Deletes a file or an empty folder if it exists. */
  void delete(String path) throws IOException;

  /** Throws unless this process may create and delete files in a folder. */
  void requireWritable(String folder) throws IOException;

  /** Syncs a folder's directory entries to disk. */
  void syncFolder(String path) throws IOException;

  Space space() throws IOException;

  /** Returns the absolute form of a path. */
  Path locate(String path);

  /**
   * Opens or creates the draft of a user's file in the same folder. See {@link FileAccess} for who
   * may use it.
   */
  default Handle openDraft(String draft, String path, int sourceMode) throws IOException {
    return openToWrite(draft, PRIVATE);
  }

  /**
   * Gives an open draft its final owner, mode and ACL, and returns a clause that names who loses
   * access; usually empty.
   */
  default String finishDraft(String draft, String path, int sourceMode) throws IOException {
    return "";
  }

  /**
   * Coarser than {@link #setModified}, but safe even if another user replaces a folder of the path
   * by a link.
   */
  default void setModifiedMillis(String path, long millis) throws IOException {
    setModified(path, TimeUnit.MILLISECONDS.toNanos(millis));
  }

  /** Throws if writing the {@code missing} bytes of a file would use the disk's reserve. */
  default void requireRoom(long size, long missing) throws IOException {
    OpenFolder.requireSpace(locate(""), space(), size, missing);
  }

  /** Like {@link #requireWritable}, for a folder that may have to be created first. */
  default void requireCreatable(String folder) throws IOException {
    String nearest = "";
    for (String path = folder; !path.isEmpty(); path = TreePaths.parent(path)) {
      Optional<Stat> stat = stat(path);
      if (stat.isPresent() && !stat.get().isFolder()) {
        throw new IOException(locate(path) + " must be a folder, not a file or a link");
      }
      nearest = nearest.isEmpty() && stat.isPresent() ? path : nearest;
    }
    requireWritable(nearest);
  }

  /** Returns the paths in a folder that has few; none if it is missing. */
  default List<String> entries(String folder) throws IOException {
    List<String> paths = new ArrayList<>();
    if (stat(folder).isPresent()) {
      list(folder, paths::add);
    }
    return paths;
  }

  /** Returns the content of a small file; empty if it is missing. */
  default Optional<Bytes> readAll(String path) throws IOException {
    if (stat(path).isEmpty()) {
      return Optional.empty();
    }
    try (Handle file = openToRead(path)) {
      return Optional.of(file.read(0, Math.toIntExact(file.size())));
    }
  }

  /**
   * Replaces a private file atomically and durably, by way of a draft in the same folder. For a
   * small file in the data folder, this also works on a full disk.
   */
  default void replace(String draft, String path, Bytes content) throws IOException {
    replaceIfRoom(draft, path, content);
  }

  /**
   * Like {@link #replace}, but fails on a full disk: for files that are dispensable or unbounded in
   * number.
   */
  default void replaceIfRoom(String draft, String path, Bytes content) throws IOException {
    replaceIfRoom(draft, path, content, PRIVATE);
  }

  default void replaceIfRoom(String draft, String path, Bytes content, int mode)
      throws IOException {
    delete(draft);
    try (Handle file = openToWrite(draft, mode)) {
      file.write(0, content);
      file.sync();
    } catch (IOException e) {
      delete(draft);
      throw e;
    }
    rename(draft, path);
    syncFolder(TreePaths.parent(path));
  }

  /**
   * Durably creates a folder and its parents. Existing ones are synced too: a killed process may
   * have made them.
   */
  default void createFolders(String path) throws IOException {
    if (!path.isEmpty()) {
      createFolders(TreePaths.parent(path));
      if (stat(path).isEmpty()) {
        createFolder(path);
      }
      syncFolder(TreePaths.parent(path));
    }
  }

  /** Releases the folder, so that its disk can be unmounted. The next call opens it again. */
  @Override
  void close() throws IOException;
}
