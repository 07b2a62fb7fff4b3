package io.echofield.swarmkit.link;

import java.math.BigDecimal;

/**
 * The data plan of a metered link.
 *
 * @param monthBytesMax data budget per calendar month, both directions together; 0 for no budget
 */
public record Tariff(long monthBytesMax) {
  /** The tariff of a metered link without a budget. */
  public static final Tariff OPEN = new Tariff(0);

  /**
   * Monthly traffic of a node that has no tasks and saves as much data as it can. A smaller budget
   * cannot last the month.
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

  /** Returns the value of the setting {@code metered}: {@code true} or {@code 50 MB a month}. */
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
