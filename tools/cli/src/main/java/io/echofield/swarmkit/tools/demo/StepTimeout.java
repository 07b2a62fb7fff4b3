package io.echofield.swarmkit.tools.demo;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Measures how long one step of a demo has made no progress.
 *
 * <p>Progress means a state marker that this step has not seen before. A marker that disappears or
 * returns does not count, so a flapping link cannot keep a stuck demo alive. Not thread-safe.
 */
final class StepTimeout {
  private final Set<String> seenMarkers = new HashSet<>();
  private long lastProgressMillis;

  StepTimeout(long startMillis) {
    lastProgressMillis = startMillis;
  }

  /** Records the current progress markers, and returns the time since the last new one. */
  long stalledMillis(Collection<String> markers, long nowMillis) {
    if (seenMarkers.addAll(markers)) {
      lastProgressMillis = nowMillis;
    }
    return nowMillis - lastProgressMillis;
  }
}
