package io.echofield.swarmkit.store.mapdb;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects warnings about the store, which are logged and shown by {@code status}. Thread-safe. */
final class StoreWarnings implements Consumer<String> {
  /** Maximum number of warnings kept. Older ones remain only in the log. */
  static final int WARNINGS_MAX = 32;

  private static final Logger LOG = LoggerFactory.getLogger(MapDbStore.class);

  @GuardedBy("this")
  private final Deque<String> warnings = new ArrayDeque<>();

  @Override
  public synchronized void accept(String notice) {
    LOG.warn("store notice=\"{}\"", notice);
    warnings.remove(notice);
    if (warnings.size() == WARNINGS_MAX) {
      warnings.removeFirst();
    }
    warnings.addLast(notice);
  }

  /** Returns the warnings, oldest first. */
  synchronized List<String> list() {
    return List.copyOf(warnings);
  }
}
