package io.echofield.swarmkit.remedy;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads time spans as people write them in files, options and parameters of tasks.
 *
 * <p>A number without a unit means seconds: {@code 90}, {@code 0.5}. Units go from the largest to
 * the smallest: {@code 500ms}, {@code 30 sec}, {@code 1h30m}, {@code 2 hours}, {@code 7d}, {@code
 * 1w}. ISO 8601 works too: {@code PT30S}. Other programs use a capital {@code M} for months, so it
 * is refused unless its neighbours show that it means minutes: {@code 1H30M}.
 *
 * <p>Stored settings and tasks contain such strings, so a format that was once accepted must stay
 * valid.
 */
public final class TimeSpan {
  private static final String SPACES = "[\\s\\p{Zs}]*";

  /** A number with an optional unit. */
  private static final Pattern PART =
      Pattern.compile(
          "([0-9]{1,9}(?:\\.[0-9]{1,3})?)" + SPACES + "([A-Za-z]*)" + SPACES + "(?![.,:])");

  private static final Pattern ISO = Pattern.compile("(?i)P[0-9DTHMS.]+");

  /**
   * Matches a span with the ambiguous unit {@code M} (minutes or months); group 1 is the number.
   */
  private static final Pattern MONTHS = Pattern.compile("P?([0-9]{1,9})" + SPACES + "M");

  private static final long HOUR_MILLIS = 3_600_000;

  private static final List<Unit> UNITS =
      List.of(
          new Unit("w|weeks?", 604_800_000),
          new Unit("d|days?", 86_400_000),
          new Unit("h|hrs?|hours?", HOUR_MILLIS),
          new Unit("m|mins?|minutes?", 60_000),
          new Unit("s|secs?|seconds?", 1_000),
          new Unit("ms|msecs?|millis|milliseconds?", 1));

  private TimeSpan() {}

  private record Unit(Pattern words, long millis) {
    Unit(String words, long millis) {
      this(Pattern.compile(words, Pattern.CASE_INSENSITIVE), millis);
    }
  }

  /** Returns the span in milliseconds; empty if the text is not a time span. */
  public static OptionalLong millis(String text) {
    try {
      String span = text.strip();
      return ISO.matcher(span).matches()
          ? OptionalLong.of(exactMillis(Duration.parse(span)))
          : sumParts(span);
    } catch (DateTimeException | ArithmeticException e) {
      return OptionalLong.empty(); // The span overflows or has a fraction of a millisecond.
    }
  }

  /** Returns advice for a span that was rejected as ambiguous; empty for any other string. */
  public static Optional<String> advice(String text) {
    Matcher months = MONTHS.matcher(text.strip());
    return months.matches()
        ? Optional.of(
            "M could mean minutes or months, so write %sm or %sd"
                .formatted(months.group(1), 30 * Long.parseLong(months.group(1))))
        : Optional.empty();
  }

  private static long exactMillis(Duration span) {
    return BigDecimal.valueOf(span.toNanos()).movePointLeft(6).longValueExact();
  }

  private static OptionalLong sumParts(String text) {
    Matcher part = PART.matcher(text);
    long millis = 0;
    long previousUnit = Long.MAX_VALUE;
    int end = 0;
    while (end < text.length()) {
      if (!part.region(end, text.length()).lookingAt()) {
        return OptionalLong.empty();
      }
      boolean isLast = part.end() == text.length();
      boolean mayBeMonths = part.group(2).equals("M") && isLast && previousUnit != HOUR_MILLIS;
      long unit = unitMillis(part.group(2), end == 0 && isLast);
      if (unit == 0 || unit >= previousUnit || mayBeMonths) {
        return OptionalLong.empty();
      }
      BigDecimal span = new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit));
      millis += span.longValueExact();
      previousUnit = unit;
      end = part.end();
    }
    return end == 0 ? OptionalLong.empty() : OptionalLong.of(millis);
  }

  /**
   * Returns the length of a unit in milliseconds; 0 if it is unknown, or missing in a span of
   * several parts.
   */
  private static long unitMillis(String word, boolean alone) {
    String unitName = word.isEmpty() && alone ? "s" : word;
    return UNITS.stream()
        .filter(unit -> unit.words().matcher(unitName).matches())
        .mapToLong(Unit::millis)
        .findFirst()
        .orElse(0);
  }
}
