package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.id.Decoded;
import java.time.LocalTime;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of each day in which a check does not run, for example during a backup.
 *
 * @param from the start in local time; if it equals {@code until}, the period is the whole day
 * @param until the exclusive end, which may be on the next day
 */
public record QuietHours(LocalTime from, LocalTime until) {
  private static final String TIME = "([01]?[0-9]|2[0-3]):([0-5][0-9])";
  private static final Pattern SPAN = Pattern.compile(TIME + "\\s*-\\s*" + TIME);

  /** Parses a time range such as {@code 02:00-03:30}. */
  public static Decoded<QuietHours> parse(String text) {
    Matcher span = SPAN.matcher(text.strip());
    return span.matches()
        ? new Decoded.Accepted<>(new QuietHours(time(span, 1), time(span, 3)))
        : new Decoded.Rejected<>("must be a time range; write it like 02:00-03:30");
  }

  private static LocalTime time(Matcher span, int group) {
    return LocalTime.of(
        Integer.parseInt(span.group(group)), Integer.parseInt(span.group(group + 1)));
  }

  boolean covers(LocalTime now) {
    boolean isAfter = !now.isBefore(from);
    boolean isBefore = now.isBefore(until);
    return from.isBefore(until) ? isAfter && isBefore : isAfter || isBefore;
  }

  public String text() {
    return from + "-" + until;
  }
}
