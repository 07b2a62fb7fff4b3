package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.FileTree;
import java.util.Optional;

/**
 * The order in which files are sent. Those that the receiver cannot take are <i>deferred</i> until
 * no other is ready. Not thread-safe.
 */
final class ReadyQueue {
  private final PathQueue ready;

  /** Each item has the room that its file needs. */
  private final PathQueue deferred;

  private long smallestDeferredBytes = Long.MAX_VALUE;
  private long roomBytes = Long.MAX_VALUE;

  /** The deferred file that was tried last. */
  private String retried = "";

  ReadyQueue(FileTree state) {
    this.ready = new PathQueue(state, "ready");
    this.deferred = new PathQueue(state, "deferred");
  }

  void add(String path) {
    ready.add(new PathQueue.Item(path, 0));
  }

  Optional<String> peek() {
    return ready.peek().map(PathQueue.Item::path);
  }

  void remove() {
    ready.remove();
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
      deferred.retain(
          item -> {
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
    return ready.size() > 0;
  }

  boolean isEmpty() {
    return ready.size() + deferred.size() == 0;
  }

  boolean hasOverflowed() {
    return ready.hasOverflowed() || deferred.hasOverflowed();
  }
}
