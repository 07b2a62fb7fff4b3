package io.echofield.swarmkit.feature.collect.files.base;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Writes verified versions to the receiver's disk. Each step is safe to repeat after a crash. Used
 * for one piece; not thread-safe.
 */
final class VersionWriter {
  private final FileTree tree;
  private final StationQuota quota;
  private final ReplacedBytes replaced;
  private final String draftPath;
  private final Set<String> foldersToSync = new LinkedHashSet<>();

  VersionWriter(FileTree tree, SourceInbox inbox, StationQuota quota) {
    this.tree = tree;
    this.quota = quota;
    this.replaced = new ReplacedBytes(tree, quota);
    this.draftPath = inbox.draftPath();
  }

  /**
   * Turns the file on which a version builds into that version, in place, so that {@code tail -f}
   * can follow it. Returns false if that would lose content.
   */
  boolean extend(String path, IncomingVersion version) throws IOException {
    long oldSize =
        tree.stat(path).filter(FileTree.Stat::isFile).map(FileTree.Stat::size).orElse(-1L);
    if (oldSize < version.base() || oldSize > version.size()) {
      return false;
    }
    Bytes head = version.head();
    Bytes oldHead;
    try (FileTree.Handle stored = tree.openToRead(path)) {
      if (!ByteRanges.equal(stored, version.newBytes(), version.base(), oldSize)) {
        return false;
      }
      oldHead = stored.read(0, head.size());
    }
    boolean patches = !oldHead.equals(head);
    if (patches
        && (version.isRenamed() || !ReplacedBytes.isHeaderUpdate(oldHead, head, version.base()))) {
      return false;
    }
    quota.chargeBytes(version.size() - oldSize);
    try (FileTree.Handle file =
        patches || oldSize < version.size()
            ? tree.openToWrite(path, version.mode())
            : tree.openToRead(path)) {
      if (file.size() != oldSize) {
        throw new IOException(tree.locate(path) + " was changed by another program");
      }
      if (patches) {
        replaced.keep(path, oldHead, version);
        file.write(0, head);
      }
      ByteRanges.copy(version.newBytes(), file, oldSize, version.size());
      tree.setModified(path, version.segment().getModified());
      file.sync();
    }
    return true;
  }

  /** Returns the path of a synced file in the inbox with the whole version. */
  String draft(IncomingVersion version, String earlier) throws IOException {
    if (version.wholeFile().isPresent()) {
      return version.wholeFile().get();
    }
    tree.delete(draftPath);
    quota.chargeFile(version.size());
    try (FileTree.Handle draft = tree.openToWrite(draftPath, version.mode())) {
      if (version.base() > 0) {
        draft.write(0, version.head());
        try (FileTree.Handle stored = tree.openToRead(earlier)) {
          ByteRanges.copy(stored, draft, version.head().size(), version.base());
        }
      }
      ByteRanges.copy(version.newBytes(), draft, version.base(), version.size());
      tree.setModified(draftPath, version.segment().getModified());
      draft.sync();
    }
    return draftPath;
  }

  /** Moves a draft into a prepared folder. It replaces any file of that name. */
  void publish(String draft, String path) throws IOException {
    replaced.setAside(path, Optional.empty());
    tree.rename(draft, path);
  }

  /**
   * Creates a folder and its parents. Existing ones are synced too: a killed process may have made
   * them.
   */
  void prepareFolder(String folder) throws IOException {
    if (!folder.isEmpty() && !foldersToSync.contains(folder)) {
      prepareFolder(TreePaths.parent(folder));
      Optional<FileTree.Stat> old = tree.stat(folder);
      if (old.filter(FileTree.Stat::isFolder).isEmpty()) {
        quota.chargeFile(0);
        if (old.isPresent()) {
          setAside(folder, old.get());
        }
        tree.createFolder(folder);
      }
    }
    foldersToSync.add(folder);
  }

  /** Durably renames an older version, and returns its new path. */
  @CanIgnoreReturnValue
  String setAside(String path, FileTree.Stat old) throws IOException {
    if (old.kind() == FileTree.Kind.OTHER) {
      throw new IOException(tree.locate(path) + " is a link or a special file; remove it");
    } else if (old.isFolder()) {
      // It may hold files of this piece, whose paths are about to change.
      syncFolders();
      prepareFolder(TreePaths.parent(path));
    }
    String aside = VersionNames.free(tree, path, old.modifiedNanos());
    replaced.setAside(path, Optional.of(aside));
    tree.rename(path, aside);
    tree.syncFolder(TreePaths.parent(path));
    return aside;
  }

  /** Makes a file durable at once, with its whole path. */
  void sync(String path) throws IOException {
    try (FileTree.Handle file = tree.openToRead(path)) {
      file.sync();
    }
    for (String child = path; !child.isEmpty(); child = TreePaths.parent(child)) {
      tree.syncFolder(TreePaths.parent(child));
    }
  }

  /** Makes the names in all prepared folders durable. */
  void syncFolders() throws IOException {
    for (String folder : foldersToSync) {
      tree.syncFolder(folder);
    }
    foldersToSync.clear();
  }
}
