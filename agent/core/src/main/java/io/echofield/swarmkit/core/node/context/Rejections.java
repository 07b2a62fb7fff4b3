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
  /** Most reasons counted separately; further ones are counted as {@value #OTHER}. */
  public static final int REASONS_MAX = 64;

  /** Most senders remembered for one reason; anybody can invent some. */
  static final int SENDERS_MAX = 64;

  private static final String OTHER = "other";

  private final SortedMap<String, Long> counts = new TreeMap<>();
  private final SortedMap<String, Long> lastWall = new TreeMap<>();

  /** Who sent frames with another key, and when the last time, by reason. */
  private final SortedMap<String, SortedMap<Author, Long>> senders = new TreeMap<>();

  private long nowWall;

  /** Sets the time of what is counted next. */
  public void at(long wallMillis) {
    nowWall = wallMillis;
  }

  public void clockSet(ClockStep step) {
    lastWall.replaceAll((reason, last) -> step.moved(last));
    senders.values().forEach(each -> each.replaceAll((author, last) -> step.moved(last)));
  }

  public void count(String reason) {
    String key = counts.containsKey(reason) || counts.size() < REASONS_MAX ? reason : OTHER;
    counts.merge(key, 1L, Long::sum);
    lastWall.put(key, nowWall);
  }

  /** Notes who sent the message that was counted last. */
  public void sentBy(Author author, String reason) {
    SortedMap<Author, Long> known = senders.computeIfAbsent(reason, any -> new TreeMap<>());
    if (known.size() < SENDERS_MAX || known.containsKey(author)) {
      known.put(author, nowWall);
    }
  }

  /** Forgets the trouble with a sender whose messages are accepted now. */
  public void recovered(Author author) {
    senders.forEach(
        (reason, known) -> {
          if (known.remove(author) != null && known.isEmpty()) {
            lastWall.remove(reason);
          }
        });
  }

  /** Returns who sent such messages since a time, as far as that is known and matters. */
  public List<Author> senders(String reason, long wallMillis) {
    return senders.getOrDefault(reason, Collections.emptySortedMap()).entrySet().stream()
        .filter(sender -> sender.getValue() >= wallMillis)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Whether a message was refused for this reason since a time. */
  public boolean since(String reason, long wallMillis) {
    return lastWall.getOrDefault(reason, Long.MIN_VALUE) >= wallMillis;
  }

  /** Returns the count of each reason, in the order of reasons. */
  public SortedMap<String, Long> counts() {
    return Collections.unmodifiableSortedMap(counts);
  }
}
