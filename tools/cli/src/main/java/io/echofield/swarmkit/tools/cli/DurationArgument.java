package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.remedy.TimeSpan;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses durations on the command line by the rules of the configuration file. */
public final class DurationArgument {
  private static final String FORMAT_HINT = "use a value like 500ms, 30s, 5m, 2h or 1d";

  private DurationArgument() {}

  /** Converts a duration and allows 0, for options where 0 is unambiguous. */
  public static final class OrZero implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return Duration.ofMillis(
          TimeSpan.millis(text)
              .orElseThrow(() ->
                  new TypeConversionException(
                      "\""
                          + text
                          + "\" is not a duration; "
                          + TimeSpan.advice(text).orElse(FORMAT_HINT))));
    }
  }

  /** Converts a positive duration, or "never" to 0, which the agent treats as no limit. */
  public static final class OrNever implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return text.equals("never") ? Duration.ZERO : parse(text);
    }
  }

  /** Parses a positive duration. Rejects 0, which many programs treat as "no limit". */
  public static Duration parse(String text) {
    Duration span = new OrZero().convert(text);
    if (span.isZero()) {
      throw new TypeConversionException(
          "\"" + text + "\" is ambiguous; use a duration greater than 0, or omit the option");
    }
    return span;
  }

  /** Converts to seconds, rounding up as the agent does, because the agent treats 0 as no limit. */
  public static long seconds(Duration span) {
    return span.plusMillis(999).toSeconds();
  }

  /** Formats a duration as rounded by {@link #seconds}, such as {@code 25 s} or {@code 90 min}. */
  public static String formatRounded(Duration span) {
    return Spans.exact(seconds(span) * 1_000);
  }
}
