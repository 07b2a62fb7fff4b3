package io.echofield.swarmkit.security;

import java.math.BigInteger;

/**
 * Multiples of one point, with which its product with any number below 2^253 takes at most 64
 * additions and 28 doublings. 12 kB; never changes.
 *
 * <p>The number is written with 64 digits from -8 to 7. Row r has 1 to 8 times 2^(32r) times the
 * point, and serves the digits 8r to 8r + 7: a comb, after Lim and Lee (CRYPTO 1994).
 */
final class PointTable {
  private static final int DIGIT_BITS = 4;
  private static final int DIGIT_MAX = 8;
  private static final int ROWS = 8;
  private static final int DIGITS_A_ROW = 8;

  private final CurvePoint.Addend[][] rows = new CurvePoint.Addend[ROWS][];

  PointTable(CurvePoint.Addend point) {
    CurvePoint first = new CurvePoint();
    first.add(point, false);
    rows[0] = CurvePoint.multiples(point, DIGIT_MAX);
    for (int row = 1; row < ROWS; row++) {
      first.shiftLeft(DIGIT_BITS * DIGITS_A_ROW);
      rows[row] = CurvePoint.multiples(first.addend(), DIGIT_MAX);
    }
  }

  /** Returns s times the point of this table, minus k times that of the other one. */
  CurvePoint timesMinus(BigInteger s, PointTable other, BigInteger k) {
    int[] plus = digits(s);
    int[] minus = digits(k);
    CurvePoint sum = new CurvePoint();
    for (int column = DIGITS_A_ROW - 1; column >= 0; column--) {
      for (int row = 0; row < ROWS; row++) {
        add(sum, rows[row], plus[row * DIGITS_A_ROW + column]);
        add(sum, other.rows[row], -minus[row * DIGITS_A_ROW + column]);
      }
      sum.shiftLeft(column > 0 ? DIGIT_BITS : 0);
    }
    return sum;
  }

  private static void add(CurvePoint sum, CurvePoint.Addend[] row, int digit) {
    if (digit != 0) {
      sum.add(row[Math.abs(digit) - 1], digit < 0);
    }
  }

  /**
   * Returns the digits of a number, the lowest first. The highest is at most 2: nothing is lost.
   */
  private static int[] digits(BigInteger number) {
    byte[] bytes = number.toByteArray();
    int[] digits = new int[ROWS * DIGITS_A_ROW];
    int carry = 0;
    for (int i = 0; i < digits.length; i++) {
      int at = bytes.length - 1 - i / 2;
      int digit = carry + (at < 0 ? 0 : (bytes[at] >> (i % 2 * DIGIT_BITS)) & 0xf);
      carry = digit >= DIGIT_MAX ? 1 : 0;
      digits[i] = digit - (carry << DIGIT_BITS);
    }
    return digits;
  }
}
