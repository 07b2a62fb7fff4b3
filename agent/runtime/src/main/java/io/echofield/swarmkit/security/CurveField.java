package io.echofield.swarmkit.security;

import java.math.BigInteger;
import java.util.Arrays;

/**
 * Numbers modulo 2^255 - 19 as ten signed limbs of 26 bits, the lowest first.
 *
 * <p>Only {@link #times} propagates carries. Its operands may be sums or differences of up to four
 * of its results: their limbs stay below 2^29, and ten products of those below 2^62. A result may
 * be written over an operand. Not constant-time, so it must not be used for secrets.
 */
final class CurveField {
  static final BigInteger PRIME = BigInteger.ONE.shiftLeft(255).subtract(BigInteger.valueOf(19));
  static final int LIMBS = 10;

  private static final int BITS = 26;
  private static final long MASK = (1L << BITS) - 1;

  /**
   * 2^260 modulo the prime: the factor by which overflow from the top limb is folded into the
   * bottom limb.
   */
  private static final long WRAP = 19 << 5;

  /** Position of the bit for 2^255 in the top limb. */
  private static final int TOP_BITS = 255 - (LIMBS - 1) * BITS;

  private static final long INVERSE_OF_19 =
      BigInteger.valueOf(19).modInverse(BigInteger.ONE.shiftLeft(BITS)).longValue();
  private static final int[] ZERO = new int[LIMBS];

  private CurveField() {}

  static int[] of(BigInteger number) {
    int[] limbs = new int[LIMBS];
    BigInteger rest = number.mod(PRIME);
    for (int i = 0; i < LIMBS; i++) {
      limbs[i] = (int) (rest.longValue() & MASK);
      rest = rest.shiftRight(BITS);
    }
    return limbs;
  }

  /** Returns the canonical value, from 0 to the prime - 1. */
  static BigInteger toBigInteger(int[] limbs) {
    BigInteger number = BigInteger.ZERO;
    for (int i = LIMBS - 2; i >= 0; i -= 2) {
      long pair = ((long) limbs[i + 1] << BITS) + limbs[i];
      number = number.shiftLeft(2 * BITS).add(BigInteger.valueOf(pair));
    }
    return number.mod(PRIME);
  }

  static void plus(int[] a, int[] b, int[] result) {
    for (int i = 0; i < LIMBS; i++) {
      result[i] = a[i] + b[i];
    }
  }

  static void minus(int[] a, int[] b, int[] result) {
    for (int i = 0; i < LIMBS; i++) {
      result[i] = a[i] - b[i];
    }
  }

  /** Computes a + b and a - b in one pass. */
  static void plusAndMinus(int[] a, int[] b, int[] sum, int[] difference) {
    for (int i = 0; i < LIMBS; i++) {
      int first = a[i];
      int second = b[i];
      sum[i] = first + second;
      difference[i] = first - second;
    }
  }

  static int[] times(int[] a, int[] b) {
    int[] product = new int[LIMBS];
    times(a, b, product);
    return product;
  }

  /**
   * Multiplies two field elements. Unrolled by hand, because the C1 compiler that agents use does
   * not unroll loops.
   */
  static void times(int[] a, int[] b, int[] result) {
    long a0 = a[0];
    long a1 = a[1];
    long a2 = a[2];
    long a3 = a[3];
    long a4 = a[4];
    long a5 = a[5];
    long a6 = a[6];
    long a7 = a[7];
    long a8 = a[8];
    long a9 = a[9];
    long b0 = b[0];
    long b1 = b[1];
    long b2 = b[2];
    long b3 = b[3];
    long b4 = b[4];
    long b5 = b[5];
    long b6 = b[6];
    long b7 = b[7];
    long b8 = b[8];
    long b9 = b[9];
    // The upper half of the product, carried so that it can be multiplied by WRAP.
    long c10 =
        a1 * b9 + a2 * b8 + a3 * b7 + a4 * b6 + a5 * b5 + a6 * b4 + a7 * b3 + a8 * b2 + a9 * b1;
    long c11 =
        (c10 >> BITS)
            + a2 * b9
            + a3 * b8
            + a4 * b7
            + a5 * b6
            + a6 * b5
            + a7 * b4
            + a8 * b3
            + a9 * b2;
    long c12 = (c11 >> BITS) + a3 * b9 + a4 * b8 + a5 * b7 + a6 * b6 + a7 * b5 + a8 * b4 + a9 * b3;
    long c13 = (c12 >> BITS) + a4 * b9 + a5 * b8 + a6 * b7 + a7 * b6 + a8 * b5 + a9 * b4;
    long c14 = (c13 >> BITS) + a5 * b9 + a6 * b8 + a7 * b7 + a8 * b6 + a9 * b5;
    long c15 = (c14 >> BITS) + a6 * b9 + a7 * b8 + a8 * b7 + a9 * b6;
    long c16 = (c15 >> BITS) + a7 * b9 + a8 * b8 + a9 * b7;
    long c17 = (c16 >> BITS) + a8 * b9 + a9 * b8;
    long c18 = (c17 >> BITS) + a9 * b9;
    // Compute the lower half of the product and fold in the upper half.
    long c0 = a0 * b0;
    long c1 = a0 * b1 + a1 * b0;
    long c2 = a0 * b2 + a1 * b1 + a2 * b0;
    long c3 = a0 * b3 + a1 * b2 + a2 * b1 + a3 * b0;
    long c4 = a0 * b4 + a1 * b3 + a2 * b2 + a3 * b1 + a4 * b0;
    long c5 = a0 * b5 + a1 * b4 + a2 * b3 + a3 * b2 + a4 * b1 + a5 * b0;
    long c6 = a0 * b6 + a1 * b5 + a2 * b4 + a3 * b3 + a4 * b2 + a5 * b1 + a6 * b0;
    long c7 = a0 * b7 + a1 * b6 + a2 * b5 + a3 * b4 + a4 * b3 + a5 * b2 + a6 * b1 + a7 * b0;
    long c8 =
        a0 * b8 + a1 * b7 + a2 * b6 + a3 * b5 + a4 * b4 + a5 * b3 + a6 * b2 + a7 * b1 + a8 * b0;
    long c9 =
        a0 * b9 + a1 * b8 + a2 * b7 + a3 * b6 + a4 * b5 + a5 * b4 + a6 * b3 + a7 * b2 + a8 * b1
            + a9 * b0;
    c0 += WRAP * (c10 & MASK);
    c1 += (c0 >> BITS) + WRAP * (c11 & MASK);
    c2 += (c1 >> BITS) + WRAP * (c12 & MASK);
    c3 += (c2 >> BITS) + WRAP * (c13 & MASK);
    c4 += (c3 >> BITS) + WRAP * (c14 & MASK);
    c5 += (c4 >> BITS) + WRAP * (c15 & MASK);
    c6 += (c5 >> BITS) + WRAP * (c16 & MASK);
    c7 += (c6 >> BITS) + WRAP * (c17 & MASK);
    c8 += (c7 >> BITS) + WRAP * (c18 & MASK);
    c9 += (c8 >> BITS) + WRAP * (c18 >> BITS);
    long lowest = (c0 & MASK) + WRAP * (c9 >> BITS);
    result[0] = (int) (lowest & MASK);
    result[1] = (int) ((c1 & MASK) + (lowest >> BITS));
    result[2] = (int) (c2 & MASK);
    result[3] = (int) (c3 & MASK);
    result[4] = (int) (c4 & MASK);
    result[5] = (int) (c5 & MASK);
    result[6] = (int) (c6 & MASK);
    result[7] = (int) (c7 & MASK);
    result[8] = (int) (c8 & MASK);
    result[9] = (int) (c9 & MASK);
  }

  /**
   * Returns the inverse of a result of {@link #times} that is not 0 modulo the prime.
   *
   * <p>Uses the division steps of Bernstein and Yang (Fast constant-time gcd computation and
   * modular inversion, 2019, section 8). The lowest limbs of f and g decide the next 26 steps,
   * which are collected in a matrix and applied at once. Throughout, f = d·a and g = e·a modulo the
   * prime. In the end g is 0 and f is 1 or -1. That takes at most 30 rounds (theorem 11.2), and in
   * each d and e grow by at most the prime, so they stay below 2^260.
   */
  static int[] inverse(int[] a) {
    int[] f = new int[LIMBS];
    f[0] = -19;
    f[LIMBS - 1] = 1 << TOP_BITS;
    int[] g = a.clone();
    int[] d = new int[LIMBS];
    int[] e = new int[LIMBS];
    e[0] = 1;
    int delta = 1;
    while (!Arrays.equals(g, ZERO)) {
      int lowF = f[0];
      int lowG = g[0];
      int u = 1;
      int v = 0;
      int q = 0;
      int r = 1;
      for (int step = 0; step < BITS; step++) {
        // Use bit masks instead of branches, which the CPU could not predict.
        int odd = -(lowG & 1);
        int swap = odd & (-delta >> 31);
        // If g is odd, add f to it. If also delta > 0, subtract f instead and set f to the old g.
        lowG += ((lowF ^ swap) - swap) & odd;
        q += ((u ^ swap) - swap) & odd;
        r += ((v ^ swap) - swap) & odd;
        lowF += lowG & swap;
        // Halve g. Doubling the row of f instead keeps the matrix integral.
        u = (u + (q & swap)) << 1;
        v = (v + (r & swap)) << 1;
        lowG >>= 1;
        delta = 1 + (delta ^ swap) - swap;
      }
      int[] nextF = linearCombination(u, f, v, g);
      int[] nextD = linearCombination(u, d, v, e);
      g = linearCombination(q, f, r, g);
      e = linearCombination(q, d, r, e);
      f = nextF;
      d = nextD;
    }
    return times(d, f);
  }

  /**
   * Returns (u·a + v·b + m·prime) / 2^26, with the smallest non-negative m that leaves no
   * remainder. Only its top limb may be negative.
   */
  private static int[] linearCombination(long u, int[] a, long v, int[] b) {
    int[] result = new int[LIMBS];
    long sum = u * a[0] + v * b[0];
    long m = (sum * INVERSE_OF_19) & MASK;
    sum -= 19 * m;
    for (int i = 1; i < LIMBS; i++) {
      sum = (sum >> BITS) + u * a[i] + v * b[i];
      result[i - 1] = (int) (sum & MASK);
    }
    sum += m << TOP_BITS;
    result[LIMBS - 2] = (int) (sum & MASK);
    result[LIMBS - 1] = (int) (sum >> BITS);
    return result;
  }
}
