package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.Failure;

/** A range of whole numbers, both ends included; typed as N or A..B. */
record NumberRange(long first, long last) {
  private static final String SEPARATOR = "..";

  /**
   * Parses an option's value.
   *
   * @param flag the option
   * @param advice advice for an invalid value
   * @throws Failure if the value is not a range, or has more than 2^63-1 numbers
   */
  static NumberRange of(String flag, String text, String advice) {
    int at = text.indexOf(SEPARATOR);
    try {
      long first = Long.parseLong(at < 0 ? text : text.substring(0, at));
      NumberRange span =
          new NumberRange(
              first, at < 0 ? first : Long.parseLong(text.substring(at + SEPARATOR.length())));
      if (span.first <= span.last && span.count() > 0) {
        return span;
      }
    } catch (ArithmeticException | NumberFormatException e) {
      throw invalidRange(flag, text, advice, e);
    }
    throw invalidRange(flag, text, advice, null);
  }

  private static Failure invalidRange(String flag, String text, String advice, Exception cause) {
    String message = flag + " must be N or A..B with A <= B, but was \"" + text + "\"";
    return new Failure(Exit.USAGE, message, advice, cause);
  }

  /**
   * Returns the size of the range.
   *
   * @throws ArithmeticException if a long cannot hold the result
   */
  long count() {
    return Math.addExact(Math.subtractExact(last, first), 1);
  }

  boolean isSingleValue() {
    return first == last;
  }
}
