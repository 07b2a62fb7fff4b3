package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.time.Spans;

/** Rounding and formatting helpers for health readings. */
final class ReadingMath {
  private ReadingMath() {}

  /**
   * Returns {@code part} of {@code total} in thousandths of a percent, rounded to tenths of a
   * percent.
   */
  static long percentMilli(long part, long total) {
    return Math.round(1_000.0 * part / total) * 100;
  }

  /** Formats a duration, rounded to tenths of a second: {@code 1 s}, {@code 0.5 s}. */
  static String formatDuration(long nanos) {
    return Spans.exact(Math.round(nanos / 1e8) * 100);
  }
}
