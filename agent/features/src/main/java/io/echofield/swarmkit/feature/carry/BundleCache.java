package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the contents of files on carried media by the end of each file: it contains the
 * signature, which is unique. So a file that returns is not imported again. One thread.
 */
final class BundleCache {
  /** The oldest of further files are forgotten, and read again. */
  private static final int FILES_MAX = 1_024;

  private final Map<Bytes, Content> files = BoundedMap.fifo(FILES_MAX);

  /** Whether a file can be used. */
  enum Quality {
    GOOD,
    /** A part of it is unreadable; its author can write it again. */
    DAMAGED,
    /** It is from another swarm, or its author is not a member. */
    REFUSED
  }

  /**
   * The content of a file.
   *
   * @param arrivals numbers of its entries in this ledger
   * @param fault why it is not valid, or empty
   * @param heads a hash of the heads of this node when it wrote the file; empty for files of others
   */
  record Content(
      SeqRanges arrivals, Quality quality, String fault, Bytes heads, boolean encrypted) {
    static Content good(SeqRanges arrivals, Bytes heads, boolean encrypted) {
      return new Content(arrivals, Quality.GOOD, "", heads, encrypted);
    }

    static Content bad(SeqRanges arrivals, Quality quality, String fault) {
      return new Content(arrivals, quality, fault, Bytes.EMPTY, false);
    }

    boolean is(Quality asked) {
      return quality == asked;
    }

    long entries() {
      return arrivals.countTo(arrivals.max());
    }
  }

  Optional<Content> find(Bytes end) {
    return Optional.ofNullable(files.get(end));
  }

  void keep(Bytes end, Content content) {
    files.put(end, content);
  }
}
