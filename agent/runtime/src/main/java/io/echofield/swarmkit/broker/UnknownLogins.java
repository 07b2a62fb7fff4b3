package io.echofield.swarmkit.broker;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.BoundedMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Remembers the machines that logged in like members, but were not in the roster. Thread-safe. */
public final class UnknownLogins {
  /** Maximum number of rejected names, and of admitted ones. The oldest is forgotten. */
  private static final int NAMES_MAX = 256;

  /** How long a rejection is remembered. A machine that still runs retries sooner. */
  private static final long REJECTED_NANOS = TimeUnit.MINUTES.toNanos(15);

  @GuardedBy("this")
  private final Map<String, Long> rejectedNanosByName = BoundedMap.lru(NAMES_MAX);

  @GuardedBy("this")
  private final Map<String, Boolean> admittedNames = BoundedMap.lru(NAMES_MAX);

  @GuardedBy("this")
  private final Set<String> unstoredNames = Collections.newSetFromMap(BoundedMap.lru(NAMES_MAX));

  public synchronized void add(String name, boolean admitted) {
    if (admitted) {
      rejectedNanosByName.remove(name);
      if (admittedNames.put(name, true) == null) {
        unstoredNames.add(name);
      }
    } else {
      rejectedNanosByName.put(name, System.nanoTime());
    }
  }

  /** Returns the names that were rejected recently, and not admitted since. */
  public synchronized List<String> rejected() {
    long now = System.nanoTime();
    rejectedNanosByName.values().removeIf(nanos -> now - nanos > REJECTED_NANOS);
    return List.copyOf(rejectedNanosByName.keySet());
  }

  public synchronized List<String> admitted() {
    return List.copyOf(admittedNames.keySet());
  }

  /** Returns the admitted names that {@link #markStored} has not been called for. */
  public synchronized List<String> unstored() {
    return List.copyOf(unstoredNames);
  }

  public synchronized void markStored(List<String> names) {
    names.forEach(unstoredNames::remove);
  }
}
