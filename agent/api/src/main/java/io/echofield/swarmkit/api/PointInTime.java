package io.echofield.swarmkit.api;

import io.echofield.swarmkit.remedy.TimeSpan;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses an end time as users write it in commands and calls: {@code monday}, {@code fri 18:00},
 * {@code 2026-12-24}, {@code 3d}.
 *
 * <p>A day without a time means 23:59. A weekday means its next occurrence, but {@code fri 18:00}
 * may be today. A time without a day also means its next occurrence. A number needs a unit, because
 * {@code 18} could mean an hour of the day. {@link TimeSpan} parses durations.
 */
public final class PointInTime {
  private static final String FORMAT_HINT =
      "write monday, 18:00, \"fri 18:00\", 2026-12-24, 3d or 12h";

  private static final LocalTime END_OF_DAY = LocalTime.of(23, 59);

  private static final Pattern DATE =
      Pattern.compile("([0-9]{4}-[0-9]{2}-[0-9]{2})(?:[t ]([0-9]{1,2}:[0-9]{2}(?::[0-9]{2})?))?");

  private static final Pattern TIME_OF_DAY = Pattern.compile("[0-9]{1,2}:[0-9]{2}");
  private static final Pattern UNIT = Pattern.compile("[A-Za-z]");
  private static final Pattern WHITESPACE = Pattern.compile("[\\s\\p{Zs}]+");
  private static final int WEEKDAY_LETTERS_MIN = 3;

  private PointInTime() {}

  /**
   * Parses a point in time, which may be in the past.
   *
   * @param now the current time, in the user's time zone
   * @return empty if the text is not a time
   */
  public static Optional<Instant> parse(String text, ZonedDateTime now) {
    String written = WHITESPACE.matcher(text).replaceAll(" ").strip();
    return parseWithZone(written)
        .or(() -> parseLocal(written, now))
        .or(() -> parseRelative(written, now));
  }

  /**
   * Parses an absolute date and time with a zone offset, such as {@code 2026-12-24T18:00:00Z} or
   * {@code 2026-12-24 19:00+01:00}.
   */
  public static Optional<Instant> parseWithZone(String text) {
    String iso = text.strip().replace(' ', 'T');
    try {
      return Optional.of(OffsetDateTime.parse(iso).toInstant());
    } catch (DateTimeException e) {
      return parseInstant(iso);
    }
  }

  /** Parses an ISO 8601 instant. This format also allows {@code 24:00:00} and leap seconds. */
  private static Optional<Instant> parseInstant(String iso) {
    try {
      return Optional.of(Instant.parse(iso));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Returns a hint on how to correct an invalid time. */
  public static String advice(String text) {
    return TimeSpan.advice(text).orElse(FORMAT_HINT);
  }

  /** Parses a date, weekday or time of day in the local time zone. */
  private static Optional<Instant> parseLocal(String text, ZonedDateTime now) {
    String words = text.toLowerCase(Locale.ROOT);
    try {
      Matcher date = DATE.matcher(words);
      if (date.matches()) {
        LocalTime time = date.group(2) == null ? END_OF_DAY : parseTimeOfDay(date.group(2));
        return Optional.of(toInstant(LocalDate.parse(date.group(1)), time, now));
      }
      return parseDayAndTime(words, now);
    } catch (DateTimeException | ArithmeticException e) {
      return Optional.empty(); // invalid value, such as 25:00 or 30 February
    }
  }

  private static Instant toInstant(LocalDate date, LocalTime time, ZonedDateTime now) {
    return LocalDateTime.of(date, time).atZone(now.getZone()).toInstant();
  }

  private static LocalTime parseTimeOfDay(String text) {
    return LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text);
  }

  private static Optional<Instant> parseRelative(String words, ZonedDateTime now) {
    OptionalLong millis =
        UNIT.matcher(words).find() ? TimeSpan.millis(words) : OptionalLong.empty();
    return millis.isPresent()
        ? Optional.of(now.toInstant().plusMillis(millis.getAsLong()))
        : Optional.empty();
  }

  /** Parses a day, a time of day, or both in any order. */
  private static Optional<Instant> parseDayAndTime(String text, ZonedDateTime now) {
    List<String> words = List.of(text.split(" ", -1));
    List<String> clocks =
        words.stream().filter(word -> TIME_OF_DAY.matcher(word).matches()).toList();
    List<String> days = words.stream().filter(word -> !clocks.contains(word)).toList();
    if (clocks.size() > 1 || days.size() > 1) {
      return Optional.empty();
    }
    LocalDate today = now.toLocalDate();
    LocalTime time = clocks.isEmpty() ? END_OF_DAY : parseTimeOfDay(clocks.getFirst());
    if (days.isEmpty()) {
      return Optional.of(nextOccurrence(today, today.plusDays(1), time, now));
    } else if (days.getFirst().equals("today")) {
      return Optional.of(toInstant(today, time, now));
    } else if (days.getFirst().equals("tomorrow")) {
      return Optional.of(toInstant(today.plusDays(1), time, now));
    }
    return parseWeekday(days.getFirst())
        .map(day -> {
          LocalDate later = today.with(TemporalAdjusters.next(day));
          return clocks.isEmpty()
              ? toInstant(later, time, now)
              : nextOccurrence(today.with(TemporalAdjusters.nextOrSame(day)), later, time, now);
        });
  }

  /** Returns {@code time} on {@code day}, or on {@code later} if that has already passed. */
  private static Instant nextOccurrence(
      LocalDate day, LocalDate later, LocalTime time, ZonedDateTime now) {
    Instant first = toInstant(day, time, now);
    return first.isAfter(now.toInstant()) ? first : toInstant(later, time, now);
  }

  /** Parses a full or abbreviated weekday, such as monday, mon or tues. */
  private static Optional<DayOfWeek> parseWeekday(String word) {
    return List.of(DayOfWeek.values()).stream()
        .filter(day -> word.length() >= WEEKDAY_LETTERS_MIN)
        .filter(day -> day.name().toLowerCase(Locale.ROOT).startsWith(word))
        .findFirst();
  }
}
