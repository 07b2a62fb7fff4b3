package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.core.time.WallTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats times and durations for people. */
public final class TimeText {
  private static final long MINUTE = 60;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  /** Age below which a time is shown without its date, even if it was yesterday. */
  private static final long RECENT_HOURS = 12;

  private static final DateTimeFormatter HOUR_MINUTE =
      DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
  private static final DateTimeFormatter HOUR_MINUTE_SECOND =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
  private static final DateTimeFormatter DAY_MONTH =
      DateTimeFormatter.ofPattern("dd.MM", Locale.ROOT);

  private static final Pattern RFC_3339 =
      Pattern.compile("\\b\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z");

  private TimeText() {}

  /** Returns {@code 42 s}, {@code 5 min}, {@code 3 h 20 min} or {@code 12 d 4 h}. */
  public static String seconds(long seconds) {
    if (seconds < 2 * MINUTE) {
      return seconds + " s";
    }
    if (seconds < 2 * HOUR) {
      return seconds / MINUTE + " min";
    }
    if (seconds < 2 * DAY) {
      return appendRemainder(seconds / HOUR + " h", seconds % HOUR / MINUTE, " min");
    }
    return appendRemainder(seconds / DAY + " d", seconds % DAY / HOUR, " h");
  }

  private static String appendRemainder(String most, long rest, String unit) {
    return rest == 0 ? most : most + " " + rest + unit;
  }

  /** Returns {@code 4.2 s} for 4,200 to 4,299 ms. */
  public static String tenths(long millis) {
    return millis / 1000 + "." + millis % 1000 / 100 + " s";
  }

  /**
   * Returns how long ago an RFC 3339 time was; {@code -} if it is missing or was taken before the
   * clock was set.
   */
  public static String age(String time, Instant now) {
    Instant then = parse(time);
    if (then == null) {
      return time.isEmpty() ? "-" : time;
    }
    if (!WallTime.isPlausible(then.toEpochMilli())) {
      return "-";
    }
    return seconds(Math.max(0, Duration.between(then, now).toSeconds()));
  }

  /**
   * Returns a time in this machine's time zone: {@code 01:47}, or the date {@code 23.11} for
   * earlier days.
   */
  static String clock(String time, Instant now) {
    Instant then = parse(time);
    if (then == null || !WallTime.isPlausible(then.toEpochMilli())) {
      return "-";
    }
    ZoneId zone = ZoneId.systemDefault();
    boolean today = then.atZone(zone).toLocalDate().equals(now.atZone(zone).toLocalDate());
    boolean isRecent = today || Duration.between(then, now).toHours() < RECENT_HOURS;
    return (isRecent ? HOUR_MINUTE : DAY_MONTH).format(then.atZone(zone));
  }

  /**
   * Returns a time as {@link ReturnTimeFormat#text} does; {@code -} if the text is not a timestamp.
   */
  static String relative(String time, Instant now) {
    Instant then = parse(time);
    return then == null ? "-" : ReturnTimeFormat.text(then, now, ZoneId.systemDefault());
  }

  /** Returns the time of day with seconds: {@code 03:12:04}. */
  static String timeOfDay(Instant time) {
    return HOUR_MINUTE_SECOND.format(time.atZone(ZoneId.systemDefault()));
  }

  /** Returns {@code 2026-11-23 08:00:05Z}, which can be sorted, and compared across machines. */
  public static String exact(String time) {
    Instant then = parse(time);
    if (then == null) {
      return time.isEmpty() ? "-" : time;
    }
    return then.truncatedTo(ChronoUnit.SECONDS).toString().replace('T', ' ');
  }

  /** Returns a phrase such as {@code for 12 s (since 2026-11-23 08:00:05Z)}. */
  static String since(String time, Instant now) {
    String age = age(time, now);
    return age.equals("-") ? "" : "for " + age + " (since " + exact(time) + ")";
  }

  /** Reformats the times in an agent's sentence like {@link #exact}. */
  static String reformatTimestamps(String sentence) {
    return RFC_3339.matcher(sentence).replaceAll(time -> exact(time.group()));
  }

  /** Parses an RFC 3339 timestamp; returns null if it is empty or invalid. */
  public static Instant parse(String time) {
    try {
      return time.isEmpty() ? null : Instant.parse(time);
    } catch (DateTimeParseException e) {
      // The caller shows the text unchanged.
      return null;
    }
  }
}
