package io.echofield.swarmkit.feature.collect.setting;

import io.echofield.swarmkit.core.time.Spans;

/**
 * When a source deletes a delivered file. Both times count from the file's last change.
 *
 * @param minimumMillis from when it may be deleted because its disk needs room
 * @param dueMillis when it is deleted anyway
 */
public record Deletion(long minimumMillis, long dueMillis) {
  /** The value {@code true}. */
  public static final Deletion DAILY = new Deletion(0, 86_400_000);

  /** The value {@code when-full}. */
  public static final Deletion WHEN_FULL = new Deletion(0, Long.MAX_VALUE);

  /** Returns the rule for a time that the user gave, which also holds on a full disk. */
  public static Deletion after(long millis) {
    return new Deletion(millis, millis);
  }

  /** Whether files are deleted even while their disk has room. */
  public boolean isTimed() {
    return dueMillis != Long.MAX_VALUE;
  }

  String text() {
    return isTimed() ? Spans.text(dueMillis) : "when-full";
  }
}
