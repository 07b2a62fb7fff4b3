package io.echofield.swarmkit.tools.demo;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Measures how long one step of a demo has made no progress.
 *
 * <p>Progress is a fact about the swarm that this step has not seen before. A fact that disappears
 * or returns is none, so a flapping link cannot keep a stuck demo alive. One thread.
 */
final class StepTimeout {
  private final Set<String> seen = new HashSet<>();
  private long lastMillis;

  StepTimeout(long startMillis) {
    lastMillis = startMillis;
  }

  /** Records the facts of this moment, and returns the time since the last new one. */
  long stalledMillis(Collection<String> facts, long nowMillis) {
    if (seen.addAll(facts)) {
      lastMillis = nowMillis;
    }
    return nowMillis - lastMillis;
  }
}
