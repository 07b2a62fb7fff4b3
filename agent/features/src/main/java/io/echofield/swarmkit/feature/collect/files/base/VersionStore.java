package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides where the versions of one piece go. Not thread-safe.
 *
 * <p>No content disappears: a stored file is extended or set aside. It is replaced or removed only
 * if a synced copy under its new name has just been compared with it.
 */
final class VersionStore {
  /** Room for about 2,000 renames. A file that is replaced later than that stays as a version. */
  private static final long COPIES_BYTES_MAX = 64 * 1_024;

  private final FileTree tree;
  private final Collection<IncomingVersion> piece;
  private final StoredNames names;
  private final VersionWriter writer;
  private final OriginFinder finder;
  private final OlderVersions older;
  private final VersionLimit limit;

  /** For a stored file, the station's path under which a copy of it is expected. */
  private final HintTable copies;

  /** For a version that a late piece has brought, the name that it got. */
  private final HintTable lateNames;

  // by the destination of a verified version
  private final Map<String, String> origins = new HashMap<>();
  private final Map<String, Optional<FileTree.Stat>> verifiedStats = new HashMap<>();

  VersionStore(
      FileTree tree,
      SourceInbox inbox,
      StationQuota quota,
      StoredNames names,
      Collection<IncomingVersion> piece) {
    this.tree = tree;
    this.piece = piece;
    this.names = names;
    this.writer = new VersionWriter(tree, inbox, quota);
    this.finder = new OriginFinder(tree, inbox, names, piece);
    this.older = new OlderVersions(tree, piece);
    this.limit = new VersionLimit(tree, inbox, quota, older);
    this.copies = new HintTable(new HintLog(tree, inbox.path("copies")), COPIES_BYTES_MAX);
    this.lateNames = new HintTable(new HintLog(tree, inbox.path("salvaged")), COPIES_BYTES_MAX);
  }

  /** Whether the file on which a split version builds seems to be there. */
  boolean hasEarlier(IncomingVersion version) throws IOException {
    if (version.isRenamed()) {
      return version.segment().getOffset() > version.base() || finder.find(version).isPresent();
    }
    return version.base() == 0 || IncomingVersion.hasAtLeast(tree, version.path(), version.base());
  }

  /** Throws if one segment already shows that its file would be one version too many. */
  void requireVersionRoom(IncomingVersion version) throws IOException {
    Optional<FileTree.Stat> old = tree.stat(version.path()).filter(FileTree.Stat::isFile);
    if (old.isPresent() && version.base() == 0) {
      long end = Math.min(old.get().size(), PieceFormat.end(version.segment()));
      try (FileTree.Handle stored = tree.openToRead(version.path())) {
        if (!ByteRanges.equal(stored, version.newBytes(), version.segment().getOffset(), end)) {
          limit.require(version, old.get().size());
        }
      }
    }
  }

  /** Whether a version matches its hash, or the earlier version of a renamed file was found. */
  boolean verify(IncomingVersion version) throws IOException {
    if (version.base() > 0) {
      verifiedStats.put(version.path(), tree.stat(version.path()));
    }
    if (version.buildsOn(tree, version.path())) {
      return true;
    }
    Optional<String> origin = version.isRenamed() ? finder.find(version) : Optional.empty();
    if (origin.isPresent()) {
      origins.put(version.path(), origin.get());
      copies.put(origin.get(), version.segment().getPath());
    }
    return origin.isPresent();
  }

  /** Stores a verified version under its name. Returns false if it no longer matches its hash. */
  boolean store(IncomingVersion version) throws IOException {
    String path = version.path();
    if (lateNames.get(identity(version)).equals(Optional.of(TreePaths.name(path)))
        && tree.stat(path).isEmpty()) {
      // The source does not know of the late piece, and the owner has moved its file away.
      return true;
    }
    String earlier = origins.getOrDefault(path, path);
    // Another file of the piece may have taken its place, as on a disk that ignores case.
    if (version.base() > 0
        && (version.isRenamed() || !tree.stat(path).equals(verifiedStats.get(path)))
        && !version.buildsOn(tree, earlier)) {
      return false;
    }
    copies.save();
    writer.prepareFolder(TreePaths.parent(path));
    if (!earlier.equals(path) || !writer.extend(path, version)) {
      replace(version, earlier);
    }
    removeOlderDuplicate(earlier, path);
    Optional<String> lateName = lateNames.get(identity(version)).filter(TreePaths::isLegal);
    if (lateName.isPresent()) {
      removeOlderDuplicate(TreePaths.child(TreePaths.parent(path), lateName.get()), path);
    }
    return true;
  }

  private void replace(IncomingVersion version, String earlier) throws IOException {
    String path = version.path();
    Optional<FileTree.Stat> old = tree.stat(path);
    Optional<String> copy = old.isPresent() ? syncedCopyOf(path) : Optional.empty();
    boolean addsVersion =
        copy.isEmpty() && old.filter(stat -> !stat.isFile() || stat.size() > 0).isPresent();
    if (addsVersion) {
      limit.require(version, old.get().size());
    }
    String draft = writer.draft(version, earlier);
    if (addsVersion) {
      recordMove(path, writer.setAside(path, old.get()));
      limit.count(path, old.get().size());
      setAsideOutdatedJournals(version);
    }
    copy.ifPresent(kept -> recordMove(path, kept));
    writer.publish(draft, path);
  }

  /** SQLite would apply an outdated journal to the newer database beside it, which loses rows. */
  private void setAsideOutdatedJournals(IncomingVersion database) throws IOException {
    for (String journal : List.of(database.path() + "-wal", database.path() + "-journal")) {
      Optional<FileTree.Stat> stat =
          StoredNames.exists(tree, journal) ? tree.stat(journal) : Optional.empty();
      if (stat.filter(old -> old.isFile() && old.modifiedNanos() < database.segment().getModified())
              .isPresent()
          && piece.stream().noneMatch(other -> other.path().equals(journal))) {
        writer.setAside(journal, stat.get());
        limit.count(journal, stat.get().size());
      }
    }
  }

  private Optional<String> syncedCopyOf(String path) throws IOException {
    Optional<String> hint = copies.get(path).filter(TreePaths::isLegal);
    if (hint.isEmpty()) {
      return Optional.empty();
    }
    String copy = names.destination(hint.get());
    return syncIfCopy(path, copy) ? Optional.of(copy) : Optional.empty();
  }

  /** Removes a file that was set aside, now that its content has a plain name. */
  private void removeOlderDuplicate(String path, String copy) throws IOException {
    if (!path.equals(copy)
        && VersionNames.familyOfVersion(path).isPresent()
        && VersionNames.familyOfVersion(copy).isEmpty()
        && syncIfCopy(path, copy)) {
      writer.prepareFolder(TreePaths.parent(path));
      tree.delete(path);
      recordMove(path, copy);
    }
  }

  /** Returns whether another file begins with all of a file, and is now durable. */
  private boolean syncIfCopy(String path, String copy) {
    try {
      if (path.equalsIgnoreCase(copy)
          || !IncomingVersion.hasAtLeast(tree, path, 1)
          || !IncomingVersion.hasAtLeast(tree, copy, 1)) {
        return false;
      }
      try (FileTree.Handle original = tree.openToRead(path);
          FileTree.Handle other = tree.openToRead(copy)) {
        if (other.size() < original.size()
            || !ByteRanges.equal(original, other, 0, original.size())) {
          return false;
        }
      }
      writer.sync(copy);
      return true;
    } catch (IOException e) {
      // In doubt, both stay.
      return false;
    }
  }

  private void recordMove(String from, String to) {
    origins.replaceAll((destination, origin) -> origin.equals(from) ? to : origin);
  }

  /** Whether a process that crashed before its receipt has stored a version under its name. */
  boolean confirmStored(IncomingVersion version) throws IOException {
    return tree.stat(version.path()).filter(stat -> stat.size() == version.size()).isPresent()
        && confirmIn(version, List.of(version.path()));
  }

  /** Whether a file or one of its older versions holds a late version. */
  boolean confirmStoredLate(IncomingVersion version) throws IOException {
    return confirmIn(version, List.of(version.path()))
        || confirmIn(version, olderVersions(version));
  }

  private boolean confirmIn(IncomingVersion version, List<String> paths) throws IOException {
    for (String path : paths) {
      if (version.isIn(tree, path)) {
        writer.sync(path);
        return true;
      }
    }
    return false;
  }

  private List<String> olderVersions(IncomingVersion version) throws IOException {
    List<String> paths = new ArrayList<>();
    if (tree.stat(version.path()).isPresent()) {
      paths.add(VersionNames.of(version.path(), version.segment().getModified(), 1));
      paths.addAll(older.latest(version.path()));
    }
    return paths;
  }

  /** Stores a late version without displacing another. Returns false if it does not verify. */
  boolean storeLate(IncomingVersion version) throws IOException {
    List<String> candidates = new ArrayList<>(List.of(version.path()));
    if (version.isRenamed()) {
      finder.find(version).ifPresent(candidates::add);
    } else if (version.base() > 0) {
      candidates.addAll(olderVersions(version));
    }
    for (String earlier : candidates) {
      if (version.buildsOn(tree, earlier)) {
        writer.prepareFolder(TreePaths.parent(version.path()));
        if (!continues(version, earlier) || !writer.extend(earlier, version)) {
          addLate(version, earlier);
        }
        return true;
      }
    }
    return false;
  }

  /** Whether a late version is a later state of the file on which it builds. */
  private boolean continues(IncomingVersion version, String earlier) throws IOException {
    return !PieceFormat.isNewFile(version.segment())
        && tree.stat(earlier)
            .filter(stat ->
                stat.size() < version.size()
                    || stat.modifiedNanos() < version.segment().getModified())
            .isPresent();
  }

  private void addLate(IncomingVersion version, String earlier) throws IOException {
    String path = version.path();
    Optional<FileTree.Stat> present = tree.stat(path);
    if (present.isEmpty()) {
      writer.publish(writer.draft(version, earlier), path);
      lateNames.put(identity(version), TreePaths.name(path));
      return;
    }
    limit.require(version, present.get().size());
    String aside = VersionNames.free(tree, path, version.segment().getModified());
    writer.publish(writer.draft(version, earlier), aside);
    limit.count(path, version.size());
    lateNames.put(identity(version), TreePaths.name(aside));
  }

  private static String identity(IncomingVersion version) {
    return version.path() + "/" + PieceFormat.hashPrefix(version.segment().getHash());
  }

  /** Makes all that was stored durable. */
  void finish() throws IOException {
    writer.syncFolders();
    limit.save();
    lateNames.save();
  }
}
