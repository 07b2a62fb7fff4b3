package io.echofield.swarmkit.notice.host;

import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the retry delay that a service asks for; zero if there is none. Source: RFC 9110, 10.2.3.
 */
final class RetryAfter {
  /** Maximum retry delay, so that a misbehaving service cannot block a destination for long. */
  private static final Duration MAX = Duration.ofDays(1);

  private static final Pattern NUMBER = Pattern.compile("[0-9]+(\\.[0-9]+)?");

  /** The three date formats of RFC 9110, 5.6.7, without the name of the day. */
  private static final List<DateTimeFormatter> DATE_FORMATS =
      List.of(
          formatter("d MMM uuuu HH:mm:ss 'GMT'"),
          formatter("dd-MMM-uu HH:mm:ss 'GMT'"),
          formatter("MMM d HH:mm:ss uuuu"));

  private RetryAfter() {}

  private static DateTimeFormatter formatter(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(ZoneOffset.UTC);
  }

  /**
   * Returns the delay in the Retry-After header. A date is compared with the server's Date header
   * if present, because the local clock may be wrong.
   */
  static Duration of(HttpHeaders headers, Instant now) {
    String value = headers.firstValue("Retry-After").orElse("").strip();
    Instant from = headers.firstValue("Date").flatMap(RetryAfter::parseDate).orElse(now);
    return parseDate(value)
        .map(until -> clamp((double) Duration.between(from, until).toSeconds()))
        .orElseGet(() -> seconds(value));
  }

  static Duration seconds(String number) {
    return clamp(parseNumber(number));
  }

  static Duration millis(String number) {
    return clamp(parseNumber(number) / 1_000);
  }

  private static double parseNumber(String number) {
    return NUMBER.matcher(number).matches() ? Double.parseDouble(number) : 0;
  }

  private static Duration clamp(double seconds) {
    return Duration.ofSeconds(Math.max(0, Math.min((long) Math.ceil(seconds), MAX.toSeconds())));
  }

  private static Optional<Instant> parseDate(String text) {
    String rest = text.strip().replaceFirst("^[A-Za-z]+,? +", "").replaceAll(" +", " ");
    return DATE_FORMATS.stream().flatMap(form -> parseDate(rest, form).stream()).findFirst();
  }

  private static Optional<Instant> parseDate(String text, DateTimeFormatter form) {
    try {
      return Optional.of(form.parse(text, Instant::from));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
