package io.echofield.swarmkit.api;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/**
 * Formats the expected return times of absent machines. Use {@link #formatFull} to confirm a time
 * that the user entered, and {@link #text} in sentences and tables.
 */
public final class ReturnTimeFormat {
  private static final int WEEK_DAYS = 6;
  private static final int YEAR_DAYS = 300;

  private static final DateTimeFormatter TODAY = format("HH:mm");
  private static final DateTimeFormatter THIS_WEEK = format("EEE HH:mm");
  private static final DateTimeFormatter THIS_YEAR = format("d MMM HH:mm");
  private static final DateTimeFormatter DISTANT_DATE = format("d MMM yyyy");
  private static final DateTimeFormatter EXACT = format("EEE d MMM yyyy, HH:mm");

  private ReturnTimeFormat() {}

  private static DateTimeFormatter format(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
  }

  /** Returns {@code 18:00}, {@code Mon 18:00}, {@code 24 Dec 18:00} or {@code 24 Dec 2028}. */
  public static String text(Instant time, Instant now, ZoneId zone) {
    ZonedDateTime then = time.atZone(zone);
    long days = ChronoUnit.DAYS.between(now.atZone(zone).toLocalDate(), then.toLocalDate());
    if (days == 0) {
      return then.format(TODAY);
    }
    if (Math.abs(days) <= WEEK_DAYS) {
      return then.format(THIS_WEEK);
    }
    return then.format(Math.abs(days) <= YEAR_DAYS ? THIS_YEAR : DISTANT_DATE);
  }

  /** Returns {@code Thu 24 Dec 2026, 18:00}. */
  public static String formatFull(Instant time, ZoneId zone) {
    return time.atZone(zone).format(EXACT);
  }
}
