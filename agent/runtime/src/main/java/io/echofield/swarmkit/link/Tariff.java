package io.echofield.swarmkit.link;

import java.math.BigDecimal;

/**
 * A link on which each byte costs money.
 *
 * @param monthBytesMax budget of a calendar month, both directions together; 0: none
 */
public record Tariff(long monthBytesMax) {
  /** Without a budget. */
  public static final Tariff OPEN = new Tariff(0);

  /**
   * What a link moves in a month if the node is as sparing as it can be and has no tasks: a smaller
   * budget cannot last.
   */
  public static final long ALIVE_MONTH_BYTES = 6_000_000;

  private static final long MEGABYTE = 1_000_000;
  private static final int MEGABYTE_DIGITS = 6;
  private static final int GIGABYTE_DIGITS = 9;

  public Tariff {
    if (monthBytesMax < 0) {
      throw new IllegalArgumentException("a budget must be at least 0 bytes, not " + monthBytesMax);
    }
  }

  public boolean hasBudget() {
    return monthBytesMax > 0;
  }

  /** Returns how the setting {@code metered} says it: {@code true} or {@code 50 MB a month}. */
  public String text() {
    if (!hasBudget()) {
      return "true";
    }
    boolean large = monthBytesMax >= 1_000 * MEGABYTE;
    return BigDecimal.valueOf(monthBytesMax, large ? GIGABYTE_DIGITS : MEGABYTE_DIGITS)
            .stripTrailingZeros()
            .toPlainString()
        + (large ? " GB a month" : " MB a month");
  }
}
