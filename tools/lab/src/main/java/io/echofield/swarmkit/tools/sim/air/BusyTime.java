package io.echofield.swarmkit.tools.sim.air;

import java.util.ArrayDeque;
import java.util.Deque;

/** Measures the part of a sliding window in which something was on the air. */
final class BusyTime {
  private record Span(long fromMillis, long toMillis) {}

  private final long windowMillis;
  private final Deque<Span> spans = new ArrayDeque<>();
  private long endMillis;
  private long totalMillis;

  BusyTime(long windowMillis) {
    this.windowMillis = windowMillis;
  }

  /** Notes a transmission that ends now; time in which two overlap counts once. */
  void add(long fromMillis, long nowMillis) {
    Span span = new Span(Math.max(fromMillis, endMillis), nowMillis);
    spans.addLast(span);
    totalMillis += nowMillis - span.fromMillis();
    endMillis = nowMillis;
  }

  /** Returns the busy part of the window that ends now, 0 to 100. */
  double percent(long nowMillis) {
    long from = nowMillis - windowMillis;
    while (!spans.isEmpty() && spans.getFirst().toMillis() <= from) {
      spans.removeFirst();
    }
    long busy = 0;
    for (Span span : spans) {
      busy += span.toMillis() - Math.max(from, span.fromMillis());
    }
    return 100.0 * busy / windowMillis;
  }

  long totalMillis() {
    return totalMillis;
  }
}
