package io.echofield.swarmkit.feature.collect.messages.base;

import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.wire.collect.StoredRows;
import java.io.IOException;

/**
 * Keeps a {@link RowIndex} in the collected folder, so that a restore takes it back with the rows.
 * An unsynced copy in the data folder then shows what is lost. Not thread-safe.
 */
public final class RowIndexFile {
  private static final int BYTES_MAX = 1 << 20;

  private final FileTree collected;
  private final FileTree data;
  private final String folder;
  private final String path;
  private final String copyPath;
  private StoredRows saved = StoredRows.getDefaultInstance();
  private long revision;

  RowIndexFile(FileTree collected, FileTree data, SourceKey key) {
    this.collected = collected;
    this.data = data;
    this.folder = folder(key);
    this.path = indexPath(key);
    this.copyPath = TreePaths.child(key.folder(), "rows");
  }

  /** It is a subfolder of the inbox, whose own files are deleted when a source is removed. */
  static String folder(SourceKey key) {
    return SourceKey.INBOXES + "/" + key.folder() + "/rows";
  }

  /** Returns the index as it is in the collected folder. Any thread may call it. */
  public static StoredRows read(FileTree collected, SourceKey key) throws IOException {
    return CheckedRecord.read(collected, indexPath(key), BYTES_MAX, StoredRows.parser())
        .orElse(StoredRows.getDefaultInstance());
  }

  private static String indexPath(SourceKey key) {
    return TreePaths.child(folder(key), "index");
  }

  /** Reads the index, and removes the rows of an interrupted append from the files. */
  RowIndex recover(DayFiles files) throws IOException {
    StoredRows copy =
        CheckedRecord.read(data, copyPath, BYTES_MAX, StoredRows.parser())
            .orElse(StoredRows.getDefaultInstance());
    if (collected.stat(folder).isPresent()) {
      // A job that moves all files away takes the index too, but leaves its folder.
      saved = CheckedRecord.read(collected, path, BYTES_MAX, StoredRows.parser()).orElse(copy);
    }
    revision = Math.max(saved.getRevision(), copy.getRevision());
    RowIndex index = new RowIndex(saved);
    if (copy.getRevision() > saved.getRevision()) {
      index.loseSince(copy);
      saveCopy(index.state().toBuilder().setRevision(revision).build());
    } else if (!copy.equals(saved)) {
      // A killed process may have left its last save unsynced.
      collected.syncFolder(folder);
      saveCopy(saved);
    }
    files.undo(saved.getRevision());
    if (revision == 0 || revision > saved.getRevision()) {
      write(index);
    }
    return index;
  }

  long revision() {
    return revision;
  }

  /** Durably saves the index if it has changed. */
  void save(RowIndex index) throws IOException {
    if (!index.state().equals(saved)) {
      write(index);
    }
  }

  private void write(RowIndex index) throws IOException {
    if (collected.stat(path).isEmpty()) {
      collected.createFolders(folder);
    }
    saved = index.state();
    StoredRows next = saved.toBuilder().setRevision(++revision).build();
    collected.replaceIfRoom(path + ".new", path, CheckedRecord.encode(next), DayFiles.MODE);
    saveCopy(next);
  }

  private void saveCopy(StoredRows state) {
    try (FileTree.Handle file = data.openToWrite(copyPath, FileTree.PRIVATE)) {
      file.write(0, CheckedRecord.encode(state));
    } catch (IOException e) {
      // The rows are safe without it, and the next use of the index tries again.
    }
  }
}
