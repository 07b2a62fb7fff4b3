package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.remedy.TimeSpan;
import java.util.regex.Pattern;

/**
 * Durations as scenarios write them: {@code 500ms}, {@code 30s}, {@code 5m}, {@code 2h}, {@code
 * 90d}.
 */
final class Times {
  private static final Pattern DURATION_PATTERN = Pattern.compile("\\d{1,9}(?:ms|s|m|h|d)");
  private static final long SECOND = 1_000;

  private Times() {}

  /**
   * Parses a duration to milliseconds.
   *
   * @throws ScenarioException if it is invalid
   */
  static long millis(String text) {
    if (!DURATION_PATTERN.matcher(text).matches()) {
      throw new ScenarioException(
          "\"" + text + "\" is not a duration such as 500ms, 30s, 5m, 2h, 90d");
    }
    return TimeSpan.millis(text).orElseThrow();
  }

  /** Returns the shortest form of a duration. */
  static String text(long millis) {
    if (millis > 0 && millis % (86_400 * SECOND) == 0) {
      return millis / (86_400 * SECOND) + "d";
    } else if (millis % SECOND != 0) {
      return millis + "ms";
    }
    return millis / SECOND + "s";
  }

  /** Formats seconds with three decimals. */
  static String seconds(long millis) {
    return Texts.format("%d.%03d s", millis / SECOND, millis % SECOND);
  }
}
