package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.wire.FrameCipher;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The retained frames of a hub: the newest one per author, channel and slot, in memory.
 *
 * <p>At most {@value #BYTES_MAX} bytes. Beyond that the oldest tail segments are dropped first,
 * because nodes can fetch their entries after comparing digests. A caller that returns gets only
 * the tail segments that it has not received. Thread-safe.
 */
final class RetainedFrames {
  static final int BYTES_MAX = 4 * 1024 * 1024;

  /**
   * Maximum number of callers whose progress is remembered; the others get all tail segments again.
   */
  private static final int READERS_MAX = 4 * Callers.MEMBERS_MAX;

  private final Map<Place, Numbered> frames = new LinkedHashMap<>();
  private long bytes;
  private long newest;
  private boolean onlyEncrypted;

  /** The number up to which each caller has received all frames; the latest caller is last. */
  private final Map<Author, Long> received = BoundedMap.fifo(READERS_MAX);

  private record Numbered(long number, HttpFrame frame) {}

  private record Place(Author author, Channel channel, int slot) {}

  synchronized void put(Author author, HttpFrame frame) {
    if (onlyEncrypted && !FrameCipher.isEncrypted(frame.payload())) {
      return;
    }
    Place place = new Place(author, frame.channel(), frame.slot());
    Numbered older = frames.remove(place);
    bytes += frame.size() - (older == null ? 0 : older.frame().size());
    frames.put(place, new Numbered(++newest, frame.asKept()));
    drop(true);
    drop(false);
  }

  private void drop(boolean onlyTails) {
    Iterator<Map.Entry<Place, Numbered>> oldest = frames.entrySet().iterator();
    while (bytes > BYTES_MAX && oldest.hasNext()) {
      Map.Entry<Place, Numbered> each = oldest.next();
      if (!onlyTails || each.getKey().channel() == Channel.TAIL) {
        bytes -= each.getValue().frame().size();
        oldest.remove();
      }
    }
  }

  /** Notes that a caller has received all frames so far. */
  synchronized void receivedBy(Author reader) {
    received.remove(reader);
    received.put(reader, newest);
  }

  /** Returns all frames except those of the reader itself and the tail segments that it has. */
  synchronized List<HttpFrame> forReader(Author reader) {
    long known = received.getOrDefault(reader, 0L);
    return frames.entrySet().stream()
        .filter(each -> !each.getKey().author().equals(reader))
        .map(Map.Entry::getValue)
        .filter(each -> each.frame().channel() != Channel.TAIL || each.number() > known)
        .map(Numbered::frame)
        .toList();
  }

  synchronized void clear(NodeId gone) {
    remove(frame -> frame.writer().filter(gone::equals).isPresent());
  }

  synchronized void keepOnlyEncrypted() {
    onlyEncrypted = true;
    remove(frame -> !FrameCipher.isEncrypted(frame.payload()));
  }

  private void remove(Predicate<HttpFrame> unwanted) {
    frames.values().removeIf(each -> unwanted.test(each.frame()));
    bytes = frames.values().stream().mapToLong(each -> each.frame().size()).sum();
  }
}
