package io.echofield.swarmkit.security;

import static io.echofield.swarmkit.security.CurveField.LIMBS;
import static io.echofield.swarmkit.security.CurveField.PRIME;
import static java.math.BigInteger.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the field with BigInteger, on limbs that no signature would happen to produce. */
class CurveFieldTest {
  private static final int LIMB = 1 << 26;
  private static final int[] OF_OPERANDS = {8 * LIMB - 1, 1 - 8 * LIMB, LIMB - 1, 0, -1};
  private static final int[] OF_PRODUCTS = {LIMB - 1, 0, 1, LIMB / 2};

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4})
  void productsAreExactForTheLargestLimbs(long seed) {
    Random random = new Random(seed);
    for (int round = 0; round < 2_000; round++) {
      int[] a = limbs(OF_OPERANDS, random);
      int[] b = limbs(OF_OPERANDS, random);

      int[] product = CurveField.times(a, b);

      assertThat(CurveField.toBigInteger(product))
          .isEqualTo(value(a).multiply(value(b)).mod(PRIME));
      assertThat(IntStream.of(product).map(Math::abs).max().orElseThrow())
          .isLessThan(LIMB + (1 << 19));
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4})
  void inversesOfProductsAreExact(long seed) {
    Random random = new Random(seed);
    for (int round = 0; round < 500; round++) {
      int[] extreme = limbs(OF_PRODUCTS, random);
      // The only limb of a product that may be out of its range.
      extreme[1] += random.nextInt(-1, 2) << 19;
      assertInverse(extreme);
      assertInverse(random.ints(LIMBS, 0, LIMB).toArray());
    }
  }

  @Test
  void inversesAreExactNearPowersOfTwoAndMultiplesOfThePrime() {
    for (int bit = 0; bit < 260; bit++) {
      assertInverse(limbs(ONE.shiftLeft(bit)));
      assertInverse(limbs(ONE.shiftLeft(bit + 1).subtract(ONE)));
      assertInverse(CurveField.of(ONE.shiftLeft(bit).negate()));
    }
    for (int times = 1; times <= 32; times++) {
      BigInteger zero = PRIME.multiply(BigInteger.valueOf(times));
      assertThat(CurveField.toBigInteger(limbs(zero))).isZero();
      assertInverse(limbs(zero.add(ONE)));
      assertInverse(limbs(zero.subtract(ONE)));
    }
  }

  private static void assertInverse(int[] a) {
    if (value(a).signum() != 0) {
      assertThat(CurveField.toBigInteger(CurveField.inverse(a)))
          .isEqualTo(value(a).modInverse(PRIME));
    }
  }

  /** Draws from the first few of the values, so that also all limbs are the same at times. */
  private static int[] limbs(int[] values, Random random) {
    int kinds = 1 + random.nextInt(values.length);
    return random.ints(LIMBS, 0, kinds).map(kind -> values[kind]).toArray();
  }

  private static int[] limbs(BigInteger number) {
    return IntStream.range(0, LIMBS)
        .map(i -> number.shiftRight(26 * i).intValue() & (LIMB - 1))
        .toArray();
  }

  private static BigInteger value(int[] limbs) {
    return IntStream.range(0, LIMBS)
        .mapToObj(i -> BigInteger.valueOf(limbs[i]).shiftLeft(26 * i))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }
}
