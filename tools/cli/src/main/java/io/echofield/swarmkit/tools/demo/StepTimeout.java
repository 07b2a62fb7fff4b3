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
  private final Set<String> seen = new HashSet<>();
  private long lastMillis;

  StepTimeout(long startMillis) {
    lastMillis = startMillis;
  }

  /** Records the current progress markers, and returns the time since the last new one. */
  long stalledMillis(Collection<String> facts, long nowMillis) {
    if (seen.addAll(facts)) {
      lastMillis = nowMillis;
    }
    return nowMillis - lastMillis;
  }
}
