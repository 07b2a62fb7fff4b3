package io.echofield.swarmkit.security;

import java.math.BigInteger;

/**
 * Multiples of Ed25519's base point, for the simulator's keys, which are no secrets.
 *
 * <p>Time and memory accesses reveal the number, so the agent must never sign with this: {@code
 * ArchitectureTest} allows only the laboratory to use it. Any thread.
 */
public final class BasePoint {
  private BasePoint() {}

  /** Returns the product's encoding (RFC 8032 section 5.1.2), as a number. */
  public static BigInteger times(BigInteger number) {
    PointTable base = PointTables.SHARED.of(CurvePoint.BASE).orElseThrow();
    return base.timesMinus(number.mod(CurvePoint.ORDER), base, BigInteger.ZERO).encoded();
  }
}
