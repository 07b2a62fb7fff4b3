package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Remembers under which path each version of a source arrived, by the prefix of its hash. It knows
 * each by its sighting hash too. Not thread-safe.
 *
 * <p>New records gather in a small log. When they move to the large one, versions that have grown
 * since are left out, so a growing file does not displace the others.
 */
final class ArrivalCatalogue {
  private static final long RECENT_BYTES_MAX = 64 * 1_024;

  /** Size of each of the two large files: a million paths of 20 bytes. */
  private static final long BYTES_MAX = 64 << 20;

  /** The catalogue counts towards the quota, so each large file takes at most this part of it. */
  private static final int QUOTA_DIVISOR = 200;

  private static final String NEW = "=";
  private static final String GROWN = "+";

  private final HintLog recent;
  private final HintLog earlier;

  ArrivalCatalogue(FileTree tree, String folder) {
    this.recent = new HintLog(tree, folder + "/catalogue.recent");
    this.earlier = new HintLog(tree, folder + "/catalogue");
  }

  /** Records versions that are synced to the disk. */
  void add(List<FileSegment> versions, long quotaBytes) throws IOException {
    if (recent.size() >= RECENT_BYTES_MAX) {
      earlier.append(recentFinalVersions(), Math.min(BYTES_MAX, quotaBytes / QUOTA_DIVISOR));
      recent.clear();
    }
    recent.append(
        versions.stream().flatMap(ArrivalCatalogue::entriesOf).toList(), RECENT_BYTES_MAX);
  }

  /**
   * Returns which of these hashes of content or sightings have ever arrived. Reads the whole
   * catalogue, unless there are none.
   */
  Set<Long> arrived(Collection<Long> hashPrefixes) {
    Set<Long> arrived = new HashSet<>();
    read(Set.copyOf(hashPrefixes), entry -> arrived.add(entry.key()));
    return arrived;
  }

  /** Visits the prefix and the station's path of each arrival with such a hash, oldest first. */
  void find(Set<Long> hashPrefixes, BiConsumer<Long, String> visitor) {
    read(
        hashPrefixes,
        entry -> {
          if (TreePaths.isLegal(pathOf(entry))) {
            visitor.accept(entry.key(), pathOf(entry));
          }
        });
  }

  private void read(Set<Long> keys, Consumer<HintLog.Entry> visitor) {
    if (!keys.isEmpty()) {
      earlier.read(keys::contains, visitor);
      recent.read(keys::contains, visitor);
    }
  }

  private Set<HintLog.Entry> recentFinalVersions() {
    Set<HintLog.Entry> kept = new LinkedHashSet<>();
    Map<String, HintLog.Entry> latestByPath = new HashMap<>();
    recent.read(
        key -> true,
        entry -> {
          HintLog.Entry previous = latestByPath.put(pathOf(entry), entry);
          if (previous != null && entry.text().startsWith(GROWN)) {
            kept.remove(previous);
          }
          kept.add(entry);
        });
    return kept;
  }

  private static Stream<HintLog.Entry> entriesOf(FileSegment version) {
    String kind = PieceFormat.isNewFile(version) ? NEW : GROWN;
    // A sighting needs a path only to be displaced by the next. This one is short, and no file's.
    String series = "/" + Integer.toHexString(version.getPath().hashCode());
    return Stream.of(
            new HintLog.Entry(PieceFormat.hashPrefix(version.getHash()), kind + version.getPath()),
            new HintLog.Entry(version.getSightingHash(), kind + series))
        .filter(entry -> entry.key() != 0);
  }

  private static String pathOf(HintLog.Entry entry) {
    return entry.text().substring(1);
  }
}
