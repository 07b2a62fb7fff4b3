package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;

/**
 * Keeps the last lines that a child process printed; drops older ones and truncates long ones.
 * Thread-safe.
 */
final class LastLines {
  static final int LINES_MAX = 20;
  static final int LINE_CHARACTERS_MAX = 400;

  @GuardedBy("this")
  private final ArrayDeque<String> lines = new ArrayDeque<>();

  synchronized void add(String line) {
    if (lines.size() == LINES_MAX) {
      lines.removeFirst();
    }
    lines.addLast(line.substring(0, Math.min(line.length(), LINE_CHARACTERS_MAX)));
  }

  /** Returns all kept lines as one, for an error message; "" if there are none. */
  synchronized String joined() {
    return String.join(" | ", lines);
  }
}
