package io.echofield.swarmkit.feature.collect.files.station;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.NameConventions;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Mark;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Holds files that have left their paths, and recognises them under new ones. Not thread-safe. */
final class RenameDetector {
  /** Maximum number of files, which then take about 5 MB. Further ones wait for the next scan. */
  private static final int FILES_MAX = 8_192;

  /** A file that left so soon after a change may have changed once more, unseen. */
  private static final long WRITING_MILLIS = 1_000;

  /** Longest time between the two events of a rename, as the source handles them. */
  private static final long RENAME_MILLIS_MAX = 5_000;

  /** A change may be noticed late, so the dates must also show that the writing continued. */
  private static final long WRITING_PAUSE_SECONDS_MAX = 60;

  private final FileTree folder;

  private final Map<FileIndex.Key, Sought> soughtByKey = new LinkedHashMap<>();
  private final NavigableMap<Clue, Sought> soughtByClue =
      new TreeMap<>(
          Comparator.comparing(Clue::kind)
              .thenComparingLong(Clue::value)
              .thenComparingLong(Clue::owner));

  /** A file as it was before it left its path at {@code sinceMillis}. */
  record Sought(FileIndex.Key key, TrackedFile file, long sinceMillis) {}

  private enum ClueKind {
    INODE,
    /**
     * Size, time and last bytes, which also survive a move to another disk and a remount of FAT.
     */
    LOOK,
    /** The time alone, which gzip and logrotate give to the compressed file. */
    TIME,
    /** Shared by all replaced logs, which may have grown unseen before they were compressed. */
    ROTATION
  }

  private record Clue(ClueKind kind, long value, long owner) {
    static Clue of(ClueKind kind, Sighting seen, long owner) {
      long value =
          switch (kind) {
            case INODE -> seen.inode();
            case LOOK -> Objects.hash(seen.size(), seen.modifiedSeconds(), seen.tail());
            case TIME -> seen.modifiedSeconds();
            case ROTATION -> 0;
          };
      return new Clue(kind, value, owner);
    }
  }

  RenameDetector(FileTree folder) {
    this.folder = folder;
  }

  boolean isFull() {
    return soughtByKey.size() >= FILES_MAX;
  }

  /** Returns the files, those first that left first. */
  List<Sought> all() {
    return List.copyOf(soughtByKey.values());
  }

  /** Adds a file, unless it is there already or there is no room. Returns the item that applies. */
  @CanIgnoreReturnValue
  Sought add(Sought sought) {
    if (!isFull() && soughtByKey.putIfAbsent(sought.key(), sought) == null) {
      cluesOf(sought).forEach(clue -> soughtByClue.put(clue, sought));
    }
    return soughtByKey.getOrDefault(sought.key(), sought);
  }

  void remove(FileIndex.Key key) {
    Optional.ofNullable(soughtByKey.remove(key))
        .ifPresent(sought -> cluesOf(sought).forEach(soughtByClue::remove));
  }

  private static Stream<Clue> cluesOf(Sought sought) {
    TrackedFile file = sought.file();
    return Stream.of(ClueKind.values())
        .filter(kind ->
            switch (kind) {
              case INODE, LOOK -> true;
              case TIME -> !file.is(Mark.COMPRESSED);
              case ROTATION ->
                  !file.is(Mark.COMPRESSED) && file.is(Mark.GROWN) && file.delivered().renamed();
            })
        .map(kind -> Clue.of(kind, sought.file().seen(), sought.key().low()));
  }

  /**
   * Returns the file that has become the one at a path. A file that has been there for long needs
   * the same inode.
   *
   * @param recorded how the file at a path was last seen
   */
  Optional<Sought> find(String path, TrackedFile file, Function<String, Sighting> recorded) {
    if (soughtByKey.isEmpty()) {
      return Optional.empty();
    }
    Sighting seen = file.seen();
    Optional<Sought> found = first(ClueKind.INODE, seen, sought -> isSameInode(sought, path, file));
    if (found.isPresent() || file.is(Mark.LASTING)) {
      return found;
    }
    found = first(ClueKind.LOOK, seen, sought -> seen.endsLike(sought.file().seen()));
    if (found.isPresent() || !file.is(Mark.COMPRESSED)) {
      return found;
    }
    String original = NameConventions.uncompressed(path);
    found = Optional.ofNullable(soughtByKey.get(FileIndex.Key.of(original)));
    Sighting remaining = recorded.apply(original);
    // Its own original is deleted next. Another file of that second has its own copy, or is lost.
    if (found.isPresent()
        || (remaining.hasDisk() && remaining.modifiedSeconds() == seen.modifiedSeconds())) {
      return found;
    }
    return first(ClueKind.TIME, seen, sought -> mayBeCompressed(sought.file().seen(), seen))
        .or(() ->
            first(
                ClueKind.ROTATION,
                seen,
                sought -> sought.file().seen().modifiedSeconds() <= seen.modifiedSeconds()));
  }

  /** Returns another record of the same file, if one of the two has appeared since a time. */
  Optional<Sought> findDouble(TrackedFile file, long sinceMillis) {
    return first(
        ClueKind.INODE,
        file.seen(),
        other ->
            file.seen().size() > 0
                && other.file().seen().endsLike(file.seen())
                && other.file().changedMillis() != file.changedMillis()
                && Math.max(other.file().changedMillis(), file.changedMillis()) >= sinceMillis);
  }

  /** Some compressors drop the fraction of the second, and the last write may have gone unseen. */
  private static boolean mayBeCompressed(Sighting original, Sighting compressed) {
    long millis = TimeUnit.NANOSECONDS.toMillis(compressed.modifiedNanos());
    return original.size() > 0
        && (millis % 1_000 == 0
            || millis >= TimeUnit.NANOSECONDS.toMillis(original.modifiedNanos()));
  }

  private Optional<Sought> first(ClueKind kind, Sighting seen, Predicate<Sought> matches) {
    for (Sought sought :
        soughtByClue
            .subMap(Clue.of(kind, seen, Long.MIN_VALUE), Clue.of(kind, seen, Long.MAX_VALUE))
            .values()) {
      if (matches.test(sought)) {
        return Optional.of(sought);
      }
    }
    return Optional.empty();
  }

  /**
   * The number alone proves nothing, because ext4 gives that of a deleted file to the next new one.
   */
  private boolean isSameInode(Sought sought, String path, TrackedFile file) {
    TrackedFile earlier = sought.file();
    Sighting seen = file.seen();
    boolean wasBeingWritten =
        sought.sinceMillis() - earlier.changedMillis() < WRITING_MILLIS
            && seen.modifiedSeconds() - earlier.seen().modifiedSeconds()
                <= WRITING_PAUSE_SECONDS_MAX
            && earlier.isQueued();
    // The new name of a renamed file appears when the old one goes.
    boolean hasFollowed = file.changedMillis() - sought.sinceMillis() < RENAME_MILLIS_MAX;
    boolean mayBeFinished =
        earlier.is(Mark.EDITED)
            && !earlier.is(Mark.GROWN)
            && wasBeingWritten
            && hasFollowed
            && seen.size() >= earlier.seen().size();
    boolean mayBeTouched = seen.size() > 0 && seen.endsLike(earlier.seen());
    boolean hasChanged = file.is(Mark.EDITED) || file.changedMillis() >= earlier.changedMillis();
    boolean isNew = !file.is(Mark.LASTING);

    return seen.looksLike(earlier.seen())
        || seen.continues(earlier.seen(), folder, path)
        || (mayBeFinished && isNew)
        || (mayBeTouched && (isNew || hasChanged));
  }
}
