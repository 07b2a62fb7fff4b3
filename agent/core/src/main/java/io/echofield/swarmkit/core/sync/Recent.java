package io.echofield.swarmkit.core.sync;

import java.util.LinkedHashSet;
import java.util.Set;

/** The newest values of one kind. One thread. */
public final class Recent<T> {
  private final Set<T> met = new LinkedHashSet<>();
  private final int max;

  /** {@code max}: the number of values that are remembered. */
  public Recent(int max) {
    this.max = max;
  }

  /** Adds a value; when full, forgets the one that was added the longest ago. */
  public void add(T one) {
    met.remove(one);
    met.add(one);
    if (met.size() > max) {
      met.remove(met.iterator().next());
    }
  }

  public boolean contains(T one) {
    return met.contains(one);
  }

  public void clear() {
    met.clear();
  }
}
