package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import java.util.Map;
import java.util.Optional;

/**
 * Caches the contents of bundle files on removable media, so that a known file is not imported
 * again. The key is the file's tail, which contains its unique signature. Not thread-safe.
 */
public final class BundleCache {
  /** Maximum number of cached files. The oldest are evicted and must be read again. */
  private static final int FILES_MAX = 1_024;

  private final Map<Bytes, Content> contentByTail = BoundedMap.fifo(FILES_MAX);

  /** Whether a file can be used. */
  public enum Quality {
    GOOD,
    /** Part of the file is unreadable; its author can write it again. */
    DAMAGED,
    /** The file is from another swarm, or its author is not a member. */
    REFUSED,
    /** Its author was removed from the swarm, as a former base is. Nobody needs to act on that. */
    OBSOLETE
  }

  /**
   * The content of a file.
   *
   * @param arrivals the arrival numbers of the file's entries in the local ledger
   * @param error why the file is invalid; empty if it is valid
   * @param heads a hash of this node's log heads when it wrote the file; empty for other nodes'
   *     files
   */
  record Content(
      SeqRanges arrivals, Quality quality, String error, Bytes heads, boolean encrypted) {
    static Content valid(SeqRanges arrivals, Bytes heads, boolean encrypted) {
      return new Content(arrivals, Quality.GOOD, "", heads, encrypted);
    }

    static Content invalid(SeqRanges arrivals, Quality quality, String error) {
      return new Content(arrivals, quality, error, Bytes.EMPTY, false);
    }

    boolean hasQuality(Quality expected) {
      return quality == expected;
    }

    long entries() {
      return arrivals.countTo(arrivals.max());
    }
  }

  Optional<Content> find(Bytes tail) {
    return Optional.ofNullable(contentByTail.get(tail));
  }

  void put(Bytes tail, Content content) {
    contentByTail.put(tail, content);
  }
}
