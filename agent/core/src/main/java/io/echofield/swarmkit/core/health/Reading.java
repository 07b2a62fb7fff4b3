package io.echofield.swarmkit.core.health;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One measured value.
 *
 * @param name {@code [a-z][a-z0-9_]{0,31}}, with its unit as suffix where it has one ({@code
 *     disk_pct}, {@code temp_c}, {@code load1})
 * @param milli the value, in thousandths of the unit
 * @param state how the check rates it: OK, DEGRADED or CRITICAL
 * @param unit present if the name does not give the unit; an empty string if there is none
 */
public record Reading(String name, long milli, HealthState state, Optional<String> unit) {
  private static final Pattern NAME_PATTERN = Pattern.compile("[a-z][a-z0-9_]{0,31}");
  private static final Pattern UNIT_PATTERN = Pattern.compile("[^\\p{C}\\p{Zl}\\p{Zp},\"]{0,12}");

  public Reading {
    if (!isLegalName(name)) {
      throw new IllegalArgumentException(
          "reading name must match " + NAME_PATTERN + " but was \"" + name + "\"");
    }
  }

  /** Creates a reading whose name gives its unit. */
  public Reading(String name, long milli, HealthState state) {
    this(name, milli, state, Optional.empty());
  }

  public static boolean isLegalUnit(String unit) {
    return UNIT_PATTERN.matcher(unit).matches();
  }

  public static boolean isLegalName(String name) {
    return NAME_PATTERN.matcher(name).matches();
  }

  /**
   * Formats thousandths as a decimal number without trailing zeros: {@code 41}, {@code 0.42},
   * {@code -3.5}.
   */
  public static String decimal(long milli) {
    return BigDecimal.valueOf(milli, 3).stripTrailingZeros().toPlainString();
  }

  /** Returns {@link #decimal} as a number, for JSON. */
  public static BigDecimal number(long milli) {
    return new BigDecimal(decimal(milli));
  }

  /** Returns name, value and state: {@code disk_pct 97.5 critical}. */
  public String text() {
    return name + " " + decimal(milli) + " " + state.word();
  }
}
