package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.time.ClockStep;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts refused messages by reason. */
public final class Rejections {
  /** Maximum number of reasons counted separately; further ones are counted as {@value #OTHER}. */
  public static final int REASONS_MAX = 64;

  /** Maximum number of senders remembered per reason, since sender IDs can be forged. */
  static final int SENDERS_MAX = 64;

  private static final String OTHER = "other";

  private final SortedMap<String, Long> countByReason = new TreeMap<>();
  private final SortedMap<String, Long> lastWallMillisByReason = new TreeMap<>();

  /** For each key-related reason, the senders and the time of their last rejected frame. */
  private final SortedMap<String, SortedMap<Author, Long>> sendersByReason = new TreeMap<>();

  private long nowWall;

  /** Sets the timestamp for subsequent rejections. */
  public void setTime(long wallMillis) {
    nowWall = wallMillis;
  }

  public void onClockStep(ClockStep step) {
    lastWallMillisByReason.replaceAll((reason, last) -> step.adjust(last));
    sendersByReason.values().forEach(each -> each.replaceAll((author, last) -> step.adjust(last)));
  }

  public void count(String reason) {
    String key =
        countByReason.containsKey(reason) || countByReason.size() < REASONS_MAX ? reason : OTHER;
    countByReason.merge(key, 1L, Long::sum);
    lastWallMillisByReason.put(key, nowWall);
  }

  /** Records the sender of a rejected message. */
  public void recordSender(Author author, String reason) {
    SortedMap<Author, Long> known = sendersByReason.computeIfAbsent(reason, any -> new TreeMap<>());
    if (known.size() < SENDERS_MAX || known.containsKey(author)) {
      known.put(author, nowWall);
    }
  }

  /** Removes a sender from the records because its messages are accepted again. */
  public void clearSender(Author author) {
    sendersByReason.forEach((reason, known) -> {
      if (known.remove(author) != null && known.isEmpty()) {
        lastWallMillisByReason.remove(reason);
      }
    });
  }

  /**
   * Returns the recorded senders whose messages were rejected for a reason since the given time.
   */
  public List<Author> senders(String reason, long wallMillis) {
    return sendersByReason.getOrDefault(reason, Collections.emptySortedMap()).entrySet().stream()
        .filter(sender -> sender.getValue() >= wallMillis)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Whether a message was refused for this reason since a time. */
  public boolean occurredSince(String reason, long wallMillis) {
    return lastWallMillisByReason.getOrDefault(reason, Long.MIN_VALUE) >= wallMillis;
  }

  /** Returns the count of each reason, in the order of reasons. */
  public SortedMap<String, Long> counts() {
    return Collections.unmodifiableSortedMap(countByReason);
  }
}
