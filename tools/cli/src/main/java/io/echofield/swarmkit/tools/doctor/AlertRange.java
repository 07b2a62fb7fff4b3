package io.echofield.swarmkit.tools.doctor;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A threshold of a monitoring system: the range of good values.
 *
 * <p>{@code 10} means 0 to 10, {@code 10:} 10 or more, and {@code ~:10} 10 or less. With {@code @}
 * in front, values in the range are bad. Both ends belong to the range. Source: Monitoring Plugins
 * Development Guidelines, "Threshold and Ranges".
 *
 * @param text the original text, for performance data
 * @param start empty if the range has no lower end
 * @param end empty if the range has no upper end
 */
public record AlertRange(
    String text, Optional<BigDecimal> start, Optional<BigDecimal> end, boolean isInverted) {
  private static final String NUMBER = "-?(?:[0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)";
  private static final Pattern FORM =
      Pattern.compile("(@?)(?:(~|%s)?:)?(%s)?".formatted(NUMBER, NUMBER));

  /**
   * Parses a range.
   *
   * @throws IllegalArgumentException if the text is not a range
   */
  public static AlertRange parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches() || text.replace("@", "").isEmpty()) {
      throw new IllegalArgumentException(
          "\"" + text + "\" is not a range; use a value like 10, 10:, ~:10, 10:20 or @10:20");
    }
    String first = form.group(2) == null ? "0" : form.group(2);
    Optional<BigDecimal> start =
        first.equals("~") ? Optional.empty() : Optional.of(new BigDecimal(first));
    Optional<BigDecimal> end = Optional.ofNullable(form.group(3)).map(BigDecimal::new);
    if (start.isPresent() && end.isPresent() && start.get().compareTo(end.get()) > 0) {
      throw new IllegalArgumentException("the range \"" + text + "\" ends before it starts");
    }
    return new AlertRange(text, start, end, !form.group(1).isEmpty());
  }

  /** Returns whether the value is bad. */
  boolean raisesAlert(BigDecimal value) {
    boolean inside =
        start.filter(least -> value.compareTo(least) < 0).isEmpty()
            && end.filter(most -> value.compareTo(most) > 0).isEmpty();
    return inside == isInverted;
  }
}
