package io.echofield.swarmkit.core.sync.frames;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.Message;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Splits entries that are larger than a frame, and reassembles them.
 *
 * <p>Fragments arrive in any order, repeatedly, in any length and from several senders. Nothing
 * here is verified: the caller checks the hash of the whole entry, and before it adds a fragment,
 * whether the entry is stored already. Not thread-safe; times are monotonic milliseconds.
 */
public final class Fragments {
  /**
   * Maximum number of entries being reassembled. A further one evicts the least recently updated.
   */
  static final int PARTIALS_MAX = 16;

  /** Maximum number of requests for an entry's missing fragments before the entry is dropped. */
  static final int REQUESTS_MAX = 8;

  // Set at construction.
  private final long waitMillis;

  // Ordered from least to most recently updated.
  private final Map<Key, Partial> partials = new LinkedHashMap<>();

  // Number of conflicting fragments refused so far.
  private long refusedCount;

  private record Key(Bytes id, int total) {}

  private static final class Partial {
    private final byte[] bytes;
    private final BitSet present = new BitSet();
    private long nextRequestMono;
    private int requests;

    Partial(int total) {
      bytes = new byte[total];
    }
  }

  /**
   * Creates an empty collection.
   *
   * @param waitMillis pause between a new fragment, or a request, and the next request for the rest
   */
  public Fragments(long waitMillis) {
    this.waitMillis = waitMillis;
  }

  /**
   * Splits an entry into frame-sized fragments, in order, starting at the given offset.
   *
   * @param offset first byte; beyond the end there are no fragments
   * @throws IllegalArgumentException if not even one byte fits
   */
  static List<Message.Frag> split(Entry entry, int offset, FrameCodec codec, int frameBytesMax) {
    int room = frameBytesMax - codec.fragOverheadBytes();
    if (room < 1) {
      throw new IllegalArgumentException(
          "a frame of " + frameBytesMax + " bytes is too small for a fragment");
    }
    Bytes entryBytes = entry.canonical();
    List<Message.Frag> pieces = new ArrayList<>();
    for (int at = offset; at < entryBytes.size(); at += room) {
      Bytes piece = entryBytes.slice(at, Math.min(entryBytes.size(), at + room));
      pieces.add(new Message.Frag(entry.id().prefix(), entryBytes.size(), at, piece));
    }
    return pieces;
  }

  /**
   * Adds a fragment. If that completes the entry, removes and returns it. Refuses and counts a
   * fragment that contradicts an earlier one.
   *
   * @param frag a fragment that lies within its total size, which is at most {@link
   *     Entry#BYTES_MAX}; the codec checks both
   */
  public Optional<Bytes> add(Message.Frag frag, long nowMono) {
    Key key = new Key(frag.id(), frag.total());
    Partial partial = partials.get(key);
    if (partial == null) {
      makeRoom();
      partial = new Partial(frag.total());
    } else if (contradicts(partial, frag)) {
      refusedCount++;
      return Optional.empty();
    }
    int before = partial.present.cardinality();
    frag.bytes().copyTo(partial.bytes, frag.offset());
    partial.present.set(frag.offset(), frag.offset() + frag.bytes().size());
    if (partial.present.cardinality() > before) {
      partial.nextRequestMono = nowMono + waitMillis;
    }
    partials.remove(key);
    if (partial.present.cardinality() < frag.total()) {
      partials.put(key, partial);
      return Optional.empty();
    }
    return Optional.of(Bytes.copyOf(partial.bytes));
  }

  /**
   * Returns the due requests for incomplete entries, each with the offset of the first missing
   * byte, and restarts their timers. Drops entries that were requested {@link #REQUESTS_MAX} times.
   *
   * @param max the maximum number of items to return; the others remain due
   */
  public List<Message.Want.Item> pollDueRequests(int max, long nowMono) {
    List<Message.Want.Item> missing = new ArrayList<>();
    Iterator<Map.Entry<Key, Partial>> all = partials.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<Key, Partial> next = all.next();
      Partial partial = next.getValue();
      if (nowMono >= partial.nextRequestMono && partial.requests == REQUESTS_MAX) {
        all.remove();
      } else if (nowMono >= partial.nextRequestMono && missing.size() < max) {
        partial.requests++;
        partial.nextRequestMono = nowMono + waitMillis;
        missing.add(new Message.Want.Item(next.getKey().id(), partial.present.nextClearBit(0)));
      }
    }
    return missing;
  }

  /** Returns when {@link #pollDueRequests} next returns something, or {@link Long#MAX_VALUE}. */
  public long dueMono() {
    return partials.values().stream()
        .mapToLong(p -> p.nextRequestMono)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Drops the fragments of an entry that arrived by another route or is no longer wanted. */
  public void forget(EntryId id) {
    partials.keySet().removeIf(key -> key.id().equals(id.prefix()));
  }

  /** Returns the number of entries being reassembled. */
  int size() {
    return partials.size();
  }

  /** Returns the number of fragments that contradicted earlier ones. */
  long refusedCount() {
    return refusedCount;
  }

  private void makeRoom() {
    if (partials.size() >= PARTIALS_MAX) {
      partials.remove(partials.keySet().iterator().next());
    }
  }

  private static boolean contradicts(Partial partial, Message.Frag frag) {
    byte[] piece = frag.bytes().toArray();
    for (int i = 0; i < piece.length; i++) {
      int at = frag.offset() + i;
      if (partial.present.get(at) && partial.bytes[at] != piece[i]) {
        return true;
      }
    }
    return false;
  }
}
