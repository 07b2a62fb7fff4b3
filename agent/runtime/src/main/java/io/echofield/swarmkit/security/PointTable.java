package io.echofield.swarmkit.security;

import java.math.BigInteger;

/**
 * Precomputed multiples of one point, for multiplying it by scalars from 0 to 2^253 - 1. Immutable.
 *
 * <p>Uses the comb method of Lim and Lee (CRYPTO 1994). The scalar is written as signed digits,
 * laid out in rows. Each row holds the multiples of the point that its first digit can select; the
 * other digits get their weight by doubling the sum.
 */
final class PointTable {
  private static final int NUMBER_BITS = 256;
  private static final int NARROW_DIGIT_BITS = 4;
  private static final int NARROW_COLUMNS = 8;
  private static final int WIDE_DIGIT_BITS = 8;

  private final int digitBits;
  private final int columns;
  private final CurvePoint.Multiples[] rows;

  private PointTable(CurvePoint.Multiples point, int digitBits, int columns) {
    this.digitBits = digitBits;
    this.columns = columns;
    this.rows = new CurvePoint.Multiples[NUMBER_BITS / (digitBits * columns)];
    CurvePoint first = new CurvePoint();
    first.add(point, 1);
    for (int row = 0; row < rows.length; row++) {
      first.shiftLeft(row > 0 ? digitBits * columns : 0);
      rows[row] = first.multiples(1 << (digitBits - 1));
    }
  }

  /**
   * Returns an 8 kB table, with which a scalar multiplication takes 64 additions and 28 doublings.
   */
  static PointTable narrow(CurvePoint.Multiples point) {
    return new PointTable(point, NARROW_DIGIT_BITS, NARROW_COLUMNS);
  }

  /** Returns a 500 kB table, with which a scalar multiplication takes 32 additions. */
  static PointTable wide(CurvePoint.Multiples point) {
    return new PointTable(point, WIDE_DIGIT_BITS, 1);
  }

  /** Returns s·P - k·Q, where P is this table's point and Q is the point of {@code other}. */
  CurvePoint timesMinus(BigInteger s, PointTable other, BigInteger k) {
    int[] plus = digits(s);
    int[] minus = other.digits(k);
    CurvePoint sum = new CurvePoint();
    for (int column = Math.max(columns, other.columns) - 1; column >= 0; column--) {
      add(sum, plus, column, 1);
      other.add(sum, minus, column, -1);
      // Only narrow tables have more than one column.
      sum.shiftLeft(column > 0 ? NARROW_DIGIT_BITS : 0);
    }
    return sum;
  }

  private void add(CurvePoint sum, int[] digits, int column, int sign) {
    for (int row = 0; row < rows.length && column < columns; row++) {
      sum.add(rows[row], sign * digits[row * columns + column]);
    }
  }

  /**
   * Splits a scalar into signed digits, least significant first (-8 to 7 for 4-bit digits). The
   * scalar's top three bits are zero, so there is no final carry.
   */
  private int[] digits(BigInteger number) {
    byte[] bytes = number.toByteArray();
    int[] digits = new int[rows.length * columns];
    int carry = 0;
    for (int i = 0; i < digits.length; i++) {
      int bit = i * digitBits;
      int at = bytes.length - 1 - bit / Byte.SIZE;
      int digit = carry + (at < 0 ? 0 : (bytes[at] >> (bit % Byte.SIZE)) & ((1 << digitBits) - 1));
      carry = digit >= 1 << (digitBits - 1) ? 1 : 0;
      digits[i] = digit - (carry << digitBits);
    }
    return digits;
  }
}
