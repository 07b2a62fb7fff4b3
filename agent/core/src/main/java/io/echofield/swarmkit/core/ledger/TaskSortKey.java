package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.TaskKey;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The position of a task in a list: unfinished tasks first, then newest first.
 *
 * <p>Tasks change while a client reads the list page by page. A task that becomes unsettled may
 * move ahead of the current page. So that the client does not miss it, it is also listed at its
 * settled position.
 *
 * @param created the task's creation time, as hybrid time bits
 * @param key the task key as a number
 * @param firstPageArrival arrival number when the first page was read
 */
public record TaskSortKey(boolean unsettled, long created, long key, long firstPageArrival)
    implements Comparable<TaskSortKey> {
  private static final Pattern TEXT_PATTERN = Pattern.compile("([os])([\\w-]{26})");

  /** Length of the encoded key: 48 bits of time, the task key, and 40 bits of arrival number. */
  private static final int TEXT_BYTES = 6 + TaskKey.BYTES + 5;

  @Override
  public int compareTo(TaskSortKey other) {
    int byState = Boolean.compare(other.unsettled, unsettled);
    int byTime = byState != 0 ? byState : Long.compare(other.created, created);
    return byTime != 0 ? byTime : Long.compareUnsigned(key, other.key);
  }

  /** Returns a key that sorts before all tasks. */
  static TaskSortKey start(long arrivals) {
    return new TaskSortKey(true, Long.MAX_VALUE, 0, arrivals);
  }

  /** Returns the key of the task at this position. */
  public TaskKey task() {
    return TaskKey.of(key);
  }

  /** Returns whether a row certainly comes after this position. Cheaper than {@link #next}. */
  boolean isBefore(TaskRows rows, int row) {
    return unsettled == rows.isUnsettled(row) ? created > rows.createdTime(row) : unsettled;
  }

  /** Returns a row's sort key if it comes after this one; otherwise empty. */
  Optional<TaskSortKey> next(TaskRows rows, int row) {
    TaskSortKey position = of(rows, row, firstPageArrival);
    if (position.unsettled
        && position.compareTo(this) <= 0
        && rows.changedArrival(row) > firstPageArrival) {
      position = new TaskSortKey(false, position.created, position.key, firstPageArrival);
    }
    return position.compareTo(this) > 0 ? Optional.of(position) : Optional.empty();
  }

  static TaskSortKey of(TaskRows rows, int row, long firstPageArrival) {
    return new TaskSortKey(
        rows.isUnsettled(row), rows.createdTime(row), rows.key(row), firstPageArrival);
  }

  /** Returns a compact string form that {@link #parse} accepts and that fits on a terminal line. */
  @Override
  public String toString() {
    byte[] bytes =
        ByteBuffer.allocate(TEXT_BYTES)
            .putShort((short) (created >>> Integer.SIZE))
            .putInt((int) created)
            .putLong(key)
            .put((byte) (firstPageArrival >>> Integer.SIZE))
            .putInt((int) firstPageArrival)
            .array();
    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    return (unsettled ? "o" : "s") + text;
  }

  /** Parses the output of {@link #toString}; empty if the string is invalid. */
  public static Optional<TaskSortKey> parse(String text) {
    Matcher matcher = TEXT_PATTERN.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(matcher.group(2)));
    long created = (long) Short.toUnsignedInt(bytes.getShort()) << Integer.SIZE;
    created |= Integer.toUnsignedLong(bytes.getInt());
    long key = bytes.getLong();
    long firstPageArrival = (long) Byte.toUnsignedInt(bytes.get()) << Integer.SIZE;
    firstPageArrival |= Integer.toUnsignedLong(bytes.getInt());
    return Optional.of(
        new TaskSortKey(matcher.group(1).equals("o"), created, key, firstPageArrival));
  }
}
