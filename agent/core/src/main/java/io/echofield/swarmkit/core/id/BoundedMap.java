package io.echofield.swarmkit.core.id;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** A map that evicts its eldest entry when it exceeds a maximum size. Not thread-safe. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
  private static final long serialVersionUID = 1L;

  private final int entriesMax;

  private BoundedMap(int entriesMax, boolean accessOrder) {
    super(16, 0.75f, accessOrder);
    this.entriesMax = entriesMax;
  }

  /** Returns a map that evicts the key that was added first. */
  public static <K, V> Map<K, V> fifo(int entriesMax) {
    return new BoundedMap<>(entriesMax, false);
  }

  /** Returns a map that evicts the key that was read or written least recently. */
  public static <K, V> Map<K, V> lru(int entriesMax) {
    return new BoundedMap<>(entriesMax, true);
  }

  /**
   * Returns a set that evicts the least recently added value. Adding a value again refreshes it; a
   * lookup does not.
   */
  public static <T> Set<T> recentSet(int valuesMax) {
    return Collections.newSetFromMap(lru(valuesMax));
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > entriesMax;
  }
}
