package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.Failure;

/** A range of whole numbers, both ends included; typed as N or A..B. */
record NumberRange(long first, long last) {
  private static final String BETWEEN = "..";

  /**
   * Parses an option's value.
   *
   * @param flag the option
   * @param next advice for an invalid value
   * @throws Failure if the value is not a range, or has more than 2^63-1 numbers
   */
  static NumberRange of(String flag, String typed, String next) {
    int at = typed.indexOf(BETWEEN);
    try {
      long first = Long.parseLong(at < 0 ? typed : typed.substring(0, at));
      NumberRange span =
          new NumberRange(
              first, at < 0 ? first : Long.parseLong(typed.substring(at + BETWEEN.length())));
      if (span.first <= span.last && span.count() > 0) {
        return span;
      }
    } catch (ArithmeticException | NumberFormatException e) {
      throw refused(flag, typed, next, e);
    }
    throw refused(flag, typed, next, null);
  }

  private static Failure refused(String flag, String typed, String next, Exception cause) {
    String what = flag + " must be N or A..B with A <= B, but was \"" + typed + "\"";
    return new Failure(Exit.USAGE, what, next, cause);
  }

  /**
   * Returns the size of the range.
   *
   * @throws ArithmeticException if a long cannot hold the result
   */
  long count() {
    return Math.addExact(Math.subtractExact(last, first), 1);
  }

  boolean isOne() {
    return first == last;
  }
}
