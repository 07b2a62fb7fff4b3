package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the older versions of one piece's files. It lists a folder only on demand, and only once.
 * Not thread-safe.
 */
final class OlderVersions {
  /** How many paths are kept for each file. Earlier versions are only counted. */
  private static final int LATEST_MAX = 16;

  private final FileTree tree;
  private final Collection<IncomingVersion> piece;
  private final Set<String> listedFolders = new HashSet<>();
  private final Map<String, Family> familyByName = new HashMap<>();

  /** The room that some versions take. */
  record Total(long files, long bytes) {
    static final Total NONE = new Total(0, 0);

    Total plus(long fileBytes) {
      return new Total(files + 1, bytes + StationQuota.inBlocks(fileBytes));
    }
  }

  private static final class Family {
    final NavigableSet<String> latest = new TreeSet<>();
    Total total = Total.NONE;
  }

  OlderVersions(FileTree tree, Collection<IncomingVersion> piece) {
    this.tree = tree;
    this.piece = piece;
  }

  Total total(String path) throws IOException {
    return family(path).total;
  }

  /** Returns the paths of the latest versions, newest first. */
  List<String> latest(String path) throws IOException {
    return List.copyOf(family(path).latest.descendingSet());
  }

  private Family family(String path) throws IOException {
    if (familyByName.isEmpty()) {
      piece.forEach(version -> familyByName.put(VersionNames.family(version.path()), new Family()));
    }
    if (listedFolders.add(TreePaths.parent(path))) {
      tree.list(TreePaths.parent(path), this::count);
    }
    return familyByName.get(VersionNames.family(path));
  }

  private void count(String path) throws IOException {
    Family family = VersionNames.familyOfVersion(path).map(familyByName::get).orElse(null);
    if (family != null) {
      family.total = family.total.plus(tree.stat(path).map(FileTree.Stat::size).orElse(0L));
      family.latest.add(path);
      if (family.latest.size() > LATEST_MAX) {
        family.latest.remove(family.latest.first());
      }
    }
  }
}
