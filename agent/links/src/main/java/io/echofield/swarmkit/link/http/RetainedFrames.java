package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The retained frames of a hub: the newest one per author, channel and slot, in memory.
 *
 * <p>At most {@value #BYTES_MAX} bytes. Beyond that the oldest tail segments are dropped first,
 * because nodes can fetch their entries after comparing digests. Any thread.
 */
final class RetainedFrames {
  static final int BYTES_MAX = 4 * 1024 * 1024;

  private final Map<Place, HttpFrame> frames = new LinkedHashMap<>();
  private long bytes;

  private record Place(Author author, Channel channel, int slot) {}

  synchronized void put(Author author, HttpFrame frame) {
    Place place = new Place(author, frame.channel(), frame.slot());
    HttpFrame older = frames.remove(place);
    bytes += frame.size() - (older == null ? 0 : older.size());
    frames.put(place, frame.asKept());
    drop(true);
    drop(false);
  }

  private void drop(boolean onlyTails) {
    Iterator<Map.Entry<Place, HttpFrame>> oldest = frames.entrySet().iterator();
    while (bytes > BYTES_MAX && oldest.hasNext()) {
      Map.Entry<Place, HttpFrame> each = oldest.next();
      if (!onlyTails || each.getKey().channel() == Channel.TAIL) {
        bytes -= each.getValue().size();
        oldest.remove();
      }
    }
  }

  /** Returns all frames except those of the reader itself. */
  synchronized List<HttpFrame> forReader(Author reader) {
    return frames.entrySet().stream()
        .filter(each -> !each.getKey().author().equals(reader))
        .map(Map.Entry::getValue)
        .toList();
  }

  synchronized void clear(NodeId gone) {
    frames.values().removeIf(frame -> frame.writer().filter(gone::equals).isPresent());
    bytes = frames.values().stream().mapToLong(HttpFrame::size).sum();
  }
}
