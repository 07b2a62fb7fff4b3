package io.echofield.swarmkit.link.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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

  @GuardedBy("this")
  private final Map<SlotKey, NumberedFrame> frames = new LinkedHashMap<>();

  @GuardedBy("this")
  private long bytes;

  @GuardedBy("this")
  private long lastNumber;

  @GuardedBy("this")
  private boolean onlyEncrypted;

  /** The number up to which each caller has received all frames; the latest caller is last. */
  @GuardedBy("this")
  private final Map<Author, Long> lastReceivedByReader = BoundedMap.fifo(READERS_MAX);

  private record NumberedFrame(long number, HttpFrame frame) {}

  private record SlotKey(Author author, Channel channel, int slot) {}

  synchronized void put(Author author, HttpFrame frame) {
    if (onlyEncrypted && !FrameCipher.isEncrypted(frame.payload())) {
      return;
    }
    SlotKey key = new SlotKey(author, frame.channel(), frame.slot());
    NumberedFrame older = frames.remove(key);
    bytes += frame.size() - (older == null ? 0 : older.frame().size());
    frames.put(key, new NumberedFrame(++lastNumber, frame.asRetained()));
    evict(true);
    evict(false);
  }

  @GuardedBy("this")
  private void evict(boolean onlyTails) {
    Iterator<Map.Entry<SlotKey, NumberedFrame>> oldest = frames.entrySet().iterator();
    while (bytes > BYTES_MAX && oldest.hasNext()) {
      Map.Entry<SlotKey, NumberedFrame> each = oldest.next();
      if (!onlyTails || each.getKey().channel() == Channel.TAIL) {
        bytes -= each.getValue().frame().size();
        oldest.remove();
      }
    }
  }

  /** Notes that a caller has received all frames so far. */
  synchronized void markReceived(Author reader) {
    lastReceivedByReader.remove(reader);
    lastReceivedByReader.put(reader, lastNumber);
  }

  /**
   * Returns the retained frames for a reader, excluding its own frames and the tail segments that
   * it has already received.
   */
  synchronized List<HttpFrame> forReader(Author reader) {
    long known = lastReceivedByReader.getOrDefault(reader, 0L);
    return frames.entrySet().stream()
        .filter(each -> !each.getKey().author().equals(reader))
        .map(Map.Entry::getValue)
        .filter(each -> each.frame().channel() != Channel.TAIL || each.number() > known)
        .map(NumberedFrame::frame)
        .toList();
  }

  synchronized void clear(NodeId node) {
    remove(frame -> frame.writer().filter(node::equals).isPresent());
  }

  synchronized void keepOnlyEncrypted() {
    onlyEncrypted = true;
    remove(frame -> !FrameCipher.isEncrypted(frame.payload()));
  }

  @GuardedBy("this")
  private void remove(Predicate<HttpFrame> unwanted) {
    frames.values().removeIf(each -> unwanted.test(each.frame()));
    bytes = frames.values().stream().mapToLong(each -> each.frame().size()).sum();
  }
}
