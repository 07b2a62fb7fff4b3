package io.echofield.swarmkit.core.time;

import java.math.BigDecimal;

/** Formats spans of time, given in milliseconds. Has no side effects. */
public final class Spans {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private Spans() {}

  /** Formats a duration in configuration syntax: {@code 500ms}, {@code 90s}, {@code 7d}. */
  public static String text(long millis) {
    if (millis % SECOND != 0) {
      return millis + "ms";
    } else if (millis == 0 || millis % MINUTE != 0) {
      return millis / SECOND + "s";
    } else if (millis % HOUR != 0) {
      return millis / MINUTE + "m";
    }
    return millis % DAY == 0 ? millis / DAY + "d" : millis / HOUR + "h";
  }

  /**
   * Returns the exact span: {@code 0.5 s}, {@code 90 s}, {@code 10 min}, {@code 2 h}, {@code 1
   * day}.
   */
  public static String exact(long millis) {
    if (millis == 0 || millis % MINUTE != 0) {
      return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + " s";
    } else if (millis % HOUR != 0) {
      return millis / MINUTE + " min";
    } else if (millis % DAY != 0) {
      return millis / HOUR + " h";
    }
    return millis == DAY ? "1 day" : millis / DAY + " days";
  }

  /**
   * Rounds down to the largest unit that gives 2 or more: {@code 42 s}, {@code 5 min}, {@code 3 h}.
   */
  public static String approximate(long millis) {
    if (millis < 2 * MINUTE) {
      return Math.max(0, millis) / SECOND + " s";
    } else if (millis < 2 * HOUR) {
      return millis / MINUTE + " min";
    }
    return millis < 2 * DAY ? millis / HOUR + " h" : millis / DAY + " d";
  }

  /** Rounds to the nearest minute, hour or day: {@code 45 min}, {@code 3 days}. */
  public static String nearest(long millis) {
    long unit = DAY;
    if (millis < 2 * HOUR) {
      unit = MINUTE;
    } else if (millis < 2 * DAY) {
      unit = HOUR;
    }
    return exact((millis + unit / 2) / unit * unit);
  }
}
