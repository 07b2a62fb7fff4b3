package io.echofield.swarmkit.security;

import static io.echofield.swarmkit.security.CurveField.LIMBS;
import static io.echofield.swarmkit.security.CurveField.PRIME;
import static io.echofield.swarmkit.security.CurveField.minus;
import static io.echofield.swarmkit.security.CurveField.plus;
import static io.echofield.swarmkit.security.CurveField.plusAndMinus;
import static io.echofield.swarmkit.security.CurveField.times;

import io.echofield.swarmkit.core.id.Bytes;
import java.math.BigInteger;
import java.util.Optional;

/**
 * A mutable point on the Ed25519 curve. Not thread-safe.
 *
 * <p>In extended coordinates: x = X/Z, y = Y/Z, xy = T/Z. The formulas are those of RFC 8032
 * section 5.1.4. They hold for all points of the curve, also for those of small order.
 */
final class CurvePoint {
  static final int BYTES = 32;

  /** The encoding of the base point B, whose y is 4/5. */
  static final Bytes BASE = Bytes.ofHex("58" + "66".repeat(31));

  /** The order L of the base point. */
  static final BigInteger ORDER =
      BigInteger.ONE.shiftLeft(252).add(new BigInteger("27742317777372353535851937790883648493"));

  private static final int SIGN_BIT = 255;
  private static final BigInteger D =
      BigInteger.valueOf(-121_665)
          .multiply(BigInteger.valueOf(121_666).modInverse(PRIME))
          .mod(PRIME);
  private static final BigInteger ROOT_OF_MINUS_ONE =
      BigInteger.TWO.modPow(PRIME.shiftRight(2), PRIME);
  private static final int[] TWO_D = CurveField.of(D.shiftLeft(1));

  private final int[] x = new int[LIMBS];
  private final int[] y = new int[LIMBS];
  private final int[] z = new int[LIMBS];
  private final int[] t = new int[LIMBS];

  // intermediate results, named as in the RFC
  private final int[] a = new int[LIMBS];
  private final int[] b = new int[LIMBS];
  private final int[] e = new int[LIMBS];
  private final int[] f = new int[LIMBS];
  private final int[] g = new int[LIMBS];
  private final int[] h = new int[LIMBS];

  /**
   * The first multiples of a point, beginning with itself, in the form that is quickest to add: y +
   * x, y - x and 2dxy. All are in one array, which is smaller and quicker to read than objects.
   * Never changes once it is returned.
   */
  static final class Multiples {
    private static final int SUM = 0;
    private static final int DIFFERENCE = 1;
    private static final int PRODUCT = 2;
    private static final int PARTS = 3;

    private final int[] limbs;

    private Multiples(int count) {
      limbs = new int[count * PARTS * LIMBS];
    }

    private static Multiples of(int[] x, int[] y) {
      Multiples one = new Multiples(1);
      one.set(1, x, y);
      return one;
    }

    private void set(int factor, int[] x, int[] y) {
      int[] sum = new int[LIMBS];
      int[] difference = new int[LIMBS];
      plusAndMinus(y, x, sum, difference);
      System.arraycopy(sum, 0, limbs, offsetOf(factor, SUM), LIMBS);
      System.arraycopy(difference, 0, limbs, offsetOf(factor, DIFFERENCE), LIMBS);
      System.arraycopy(times(times(x, y), TWO_D), 0, limbs, offsetOf(factor, PRODUCT), LIMBS);
    }

    private void read(int factor, int[] sum, int[] difference, int[] product) {
      System.arraycopy(limbs, offsetOf(factor, SUM), sum, 0, LIMBS);
      System.arraycopy(limbs, offsetOf(factor, DIFFERENCE), difference, 0, LIMBS);
      System.arraycopy(limbs, offsetOf(factor, PRODUCT), product, 0, LIMBS);
    }

    private static int offsetOf(int factor, int part) {
      return ((factor - 1) * PARTS + part) * LIMBS;
    }
  }

  /** Creates the neutral point. */
  CurvePoint() {
    y[0] = 1;
    z[0] = 1;
  }

  /**
   * Decodes a point (RFC 8032 section 5.1.3); empty unless the bytes are the canonical encoding of
   * a curve point.
   */
  static Optional<Multiples> decode(Bytes encoded) {
    BigInteger value = littleEndian(encoded.toArray());
    boolean odd = value.testBit(SIGN_BIT);
    BigInteger y = value.clearBit(SIGN_BIT);
    BigInteger y2 = y.multiply(y);
    BigInteger x2 =
        y2.subtract(BigInteger.ONE)
            .multiply(D.multiply(y2).add(BigInteger.ONE).modInverse(PRIME))
            .mod(PRIME);
    BigInteger x = x2.modPow(PRIME.shiftRight(3).add(BigInteger.ONE), PRIME);
    if (!x.multiply(x).mod(PRIME).equals(x2)) {
      x = x.multiply(ROOT_OF_MINUS_ONE).mod(PRIME);
    }
    if (y.compareTo(PRIME) >= 0
        || !x.multiply(x).mod(PRIME).equals(x2)
        || (odd && x.signum() == 0)) {
      return Optional.empty();
    }
    return Optional.of(
        Multiples.of(CurveField.of(x.testBit(0) == odd ? x : x.negate()), CurveField.of(y)));
  }

  static BigInteger littleEndian(byte[] bytes) {
    byte[] reversed = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      reversed[i] = bytes[bytes.length - 1 - i];
    }
    return new BigInteger(1, reversed);
  }

  /** Returns the encoding of RFC 8032 section 5.1.2, as a number. */
  BigInteger encoded() {
    int[] inverse = CurveField.inverse(z);
    BigInteger own = CurveField.toBigInteger(times(y, inverse));
    return CurveField.toBigInteger(times(x, inverse)).testBit(0) ? own.setBit(SIGN_BIT) : own;
  }

  /** Returns whether these bytes are the encoding of this point. */
  boolean isEncodedAs(Bytes bytes) {
    return littleEndian(bytes.toArray()).equals(encoded());
  }

  /** Returns the multiples 1 to {@code count} of this point. */
  Multiples multiples(int count) {
    int[] ownInverse = CurveField.inverse(z);
    Multiples point = Multiples.of(times(x, ownInverse), times(y, ownInverse));
    CurvePoint sum = new CurvePoint();
    int[][] xs = new int[count][];
    int[][] ys = new int[count][];
    int[][] zs = new int[count][];
    // Batch inversion: each x and y is first multiplied by all earlier z.
    int[] product = CurveField.of(BigInteger.ONE);
    for (int i = 0; i < count; i++) {
      sum.add(point, 1);
      xs[i] = times(sum.x, product);
      ys[i] = times(sum.y, product);
      zs[i] = sum.z.clone();
      times(product, sum.z, product);
    }
    int[] inverse = CurveField.inverse(product);
    Multiples multiples = new Multiples(count);
    for (int i = count - 1; i >= 0; i--) {
      multiples.set(i + 1, times(xs[i], inverse), times(ys[i], inverse));
      times(inverse, zs[i], inverse);
    }
    return multiples;
  }

  /**
   * Adds {@code factor} times a point, using its precomputed multiples. The factor may be negative.
   */
  void add(Multiples other, int factor) {
    if (factor == 0) {
      return;
    }
    // Negating a point negates x, which swaps the sum with the difference, and f with g.
    boolean negative = factor < 0;
    other.read(Math.abs(factor), negative ? f : e, negative ? e : f, g);
    plusAndMinus(y, x, b, a);
    times(a, f, a);
    times(b, e, b);
    plusAndMinus(b, a, h, e);
    times(t, g, a);
    plus(z, z, b);
    plusAndMinus(b, a, negative ? f : g, negative ? g : f);
    finish();
  }

  /** Multiplies this point by a power of two. */
  void shiftLeft(int bits) {
    for (int i = 0; i < bits; i++) {
      times(x, x, a);
      times(y, y, b);
      plusAndMinus(a, b, h, g);
      plus(x, y, e);
      times(e, e, e);
      minus(h, e, e);
      times(z, z, f);
      plus(f, f, f);
      plus(f, g, f);
      finish();
    }
  }

  private void finish() {
    times(e, f, x);
    times(g, h, y);
    times(e, h, t);
    times(f, g, z);
  }
}
