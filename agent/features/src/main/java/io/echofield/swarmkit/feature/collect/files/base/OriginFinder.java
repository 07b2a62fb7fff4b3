package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds the stored files on which the renamed files of one piece build. It asks the catalogue
 * first, and then looks by size in the former folder and the new one. Not thread-safe.
 */
final class OriginFinder {
  /** Bounds the files that are read for each renamed one. If none matches, it travels again. */
  private static final int CANDIDATES_MAX = 8;

  /** Bounds the entries of folders whose size is looked up for one piece. */
  private static final int ENTRIES_MAX = 100_000;

  private final FileTree tree;
  private final SourceInbox inbox;
  private final StoredNames names;
  private final List<FileSegment> renamed;
  private final Map<Long, Deque<String>> pathsByHash = new HashMap<>();
  private final Set<String> listedFolders = new HashSet<>();

  /**
   * The listed files, by the size and then the time of the renamed file that they resemble most.
   */
  private final Map<Long, NavigableMap<Long, Shortlist>> shortlistsBySize = new HashMap<>();

  private final Map<String, Bytes> hashByPath = new HashMap<>();
  private int entries;

  private record Match(String path, long distanceSeconds) {}

  private static final class Shortlist {
    final NavigableSet<Match> matches =
        new TreeSet<>(Comparator.comparingLong(Match::distanceSeconds).thenComparing(Match::path));
    int capacity;

    void offer(Match match) {
      matches.add(match);
      if (matches.size() > capacity) {
        matches.remove(matches.last());
      }
    }
  }

  OriginFinder(
      FileTree tree, SourceInbox inbox, StoredNames names, Collection<IncomingVersion> piece) {
    this.tree = tree;
    this.inbox = inbox;
    this.names = names;
    this.renamed =
        piece.stream().map(IncomingVersion::segment).filter(PieceFormat::isRenamed).toList();
  }

  /** Returns a file that begins with the earlier version of a renamed file. */
  Optional<String> find(IncomingVersion version) throws IOException {
    if (pathsByHash.isEmpty()) {
      prepare();
    }
    FileSegment segment = version.segment();
    Bytes wanted = ProtoBytes.bytes(segment.getRenamedHash());
    List<String> folders = new ArrayList<>();
    for (String sourcePath : pathsByHash.get(PieceFormat.hashPrefix(segment.getRenamedHash()))) {
      String former = names.destination(sourcePath);
      for (String path : List.of(former, VersionNames.of(former, segment.getModified(), 1))) {
        if (hash(path, version.base()).equals(wanted)) {
          return Optional.of(path);
        }
      }
      folders.add(TreePaths.parent(former));
    }
    folders.add(TreePaths.parent(version.path()));
    folders.forEach(this::list);
    for (Match match : shortlist(segment).matches) {
      if (hashByPath
          .computeIfAbsent(match.path(), path -> hash(path, version.base()))
          .equals(wanted)) {
        return Optional.of(match.path());
      }
    }
    return Optional.empty();
  }

  private void prepare() {
    for (FileSegment segment : renamed) {
      pathsByHash.put(PieceFormat.hashPrefix(segment.getRenamedHash()), new ArrayDeque<>());
      shortlist(segment).capacity += CANDIDATES_MAX;
    }
    inbox
        .catalogue()
        .find(
            pathsByHash.keySet(),
            (hash, path) -> {
              Deque<String> paths = pathsByHash.get(hash);
              paths.remove(path);
              paths.addFirst(path);
              if (paths.size() > CANDIDATES_MAX) {
                paths.removeLast();
              }
            });
  }

  private Shortlist shortlist(FileSegment segment) {
    return shortlistsBySize
        .computeIfAbsent(segment.getBase(), size -> new TreeMap<>())
        .computeIfAbsent(
            TimeUnit.NANOSECONDS.toSeconds(segment.getModified()), time -> new Shortlist());
  }

  private void list(String folder) {
    try {
      if (entries < ENTRIES_MAX && listedFolders.add(folder)) {
        tree.list(folder, this::consider);
      }
    } catch (IOException e) {
      // The folder is new, or the owner has moved it away.
    }
  }

  private void consider(String path) throws IOException {
    if (entries++ >= ENTRIES_MAX || !TreePaths.isLegal(TreePaths.name(path))) {
      return;
    }
    Optional<FileTree.Stat> file =
        tree.stat(path).filter(stat -> stat.isFile() && shortlistsBySize.containsKey(stat.size()));
    if (file.isPresent()) {
      NavigableMap<Long, Shortlist> byTime = shortlistsBySize.get(file.get().size());
      long time = TimeUnit.NANOSECONDS.toSeconds(file.get().modifiedNanos());
      // FAT rounds times, and a file may have grown before it was renamed.
      Stream.of(byTime.floorEntry(time), byTime.higherEntry(time))
          .filter(Objects::nonNull)
          .forEach(near -> near.getValue().offer(new Match(path, Math.abs(near.getKey() - time))));
    }
  }

  /** Returns the hash of a file's first bytes; empty if they cannot be read. */
  private Bytes hash(String path, long size) {
    try {
      if (!IncomingVersion.hasAtLeast(tree, path, size)) {
        return Bytes.EMPTY;
      }
      try (FileTree.Handle file = tree.openToRead(path)) {
        return ByteRanges.hash(file, size);
      }
    } catch (IOException e) {
      return Bytes.EMPTY;
    }
  }
}
