package io.echofield.swarmkit.core.text;

import java.util.List;

/** Cuts lists of lines or other items to their end. */
public final class Tails {
  private Tails() {}

  /** Returns a view of the last {@code count} items, or of all if there are fewer. */
  public static <T> List<T> last(List<T> items, int count) {
    return items.subList(Math.max(0, items.size() - count), items.size());
  }
}
