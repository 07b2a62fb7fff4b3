package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.FileTree;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The order in which files are sent: by {@link Rank}, and then the oldest first. Those that the
 * receiver cannot take are <i>deferred</i> until no other is ready. Not thread-safe.
 */
final class ReadyQueue {
  /** A file's rank is looked up when its turn comes, because it may grow while it waits. */
  enum Rank {
    SMALL,
    /** A small file that could not overtake a large one, because it needs several pieces. */
    SPLIT,
    HASHED,
    UNREAD
  }

  private final Map<Rank, PathQueue> ready = new EnumMap<>(Rank.class);

  /** The rank of the file that {@link #peek} has returned. */
  private Rank present = Rank.SMALL;

  /** Each item has the room that its file needs. */
  private final PathQueue deferred;

  private long smallestDeferredBytes = Long.MAX_VALUE;
  private long roomBytes = Long.MAX_VALUE;

  /** The deferred file that was tried last. */
  private String retried = "";

  ReadyQueue(FileTree state) {
    for (Rank rank : Rank.values()) {
      ready.put(rank, new PathQueue(state, rank.name()));
    }
    this.deferred = new PathQueue(state, "deferred");
  }

  void add(String path) {
    ready.get(Rank.SMALL).add(new PathQueue.Item(path, 0));
  }

  Optional<String> peek() {
    present =
        Stream.of(Rank.values())
            .filter(rank -> ready.get(rank).size() > 0)
            .findFirst()
            .orElse(Rank.SMALL);
    return ready.get(present).peek().map(PathQueue.Item::path);
  }

  /**
   * Adds the file that {@link #peek} has returned to a later rank. Returns false if its rank is not
   * later.
   */
  boolean postpone(String path, Rank rank) {
    boolean isLater = rank.compareTo(present) > 0;
    if (isLater) {
      ready.get(rank).add(new PathQueue.Item(path, 0));
    }
    return isLater;
  }

  /** Whether {@link #peek} has returned a file of the first rank. */
  boolean isAtSmall() {
    return present == Rank.SMALL;
  }

  /** Removes the file that {@link #peek} has returned. */
  void remove() {
    ready.get(present).remove();
  }

  /**
   * Defers a file until the receiver has this much room. The one that was tried stays the first,
   * because its hash is known.
   */
  void defer(String path, long neededBytes) {
    if (path.equals(retried)) {
      deferred.addFirst(new PathQueue.Item(path, neededBytes));
      retried = "";
    } else {
      deferred.add(new PathQueue.Item(path, neededBytes));
    }
    smallestDeferredBytes = Math.min(smallestDeferredBytes, neededBytes);
  }

  /**
   * Whether a file can be deferred without asking the receiver, which has declined another already.
   */
  boolean isTooLarge(String path, long bytes) {
    return deferred.size() > 0 && 0 < roomBytes && roomBytes < bytes && !path.equals(retried);
  }

  boolean waitsForRoom() {
    return deferred.size() > 0 && smallestDeferredBytes != Long.MAX_VALUE;
  }

  /** Takes note of the receiver's room, and lets the deferred files go that fit into it. */
  void setRoom(long bytes) {
    roomBytes = bytes;
    if (bytes >= smallestDeferredBytes) {
      smallestDeferredBytes = Long.MAX_VALUE;
      deferred.retain(item -> {
        if (item.value() <= bytes) {
          add(item.path());
          return false;
        }
        smallestDeferredBytes = Math.min(smallestDeferredBytes, item.value());
        return true;
      });
    }
  }

  /** Lets the first deferred file try again, if no other is ready. */
  void retryDeferred() {
    if (!hasUndeferred() && deferred.size() > 0) {
      retried = deferred.peek().orElseThrow().path();
      deferred.remove();
      add(retried);
    }
  }

  boolean hasUndeferred() {
    return ready.values().stream().anyMatch(queue -> queue.size() > 0);
  }

  boolean isEmpty() {
    return !hasUndeferred() && deferred.size() == 0;
  }

  boolean hasOverflowed() {
    return ready.values().stream().anyMatch(PathQueue::hasOverflowed) || deferred.hasOverflowed();
  }
}
