package io.echofield.swarmkit.security;

import java.math.BigInteger;

/**
 * Multiplies Ed25519's base point, for the simulator's keys, which are not secret.
 *
 * <p>Timing and memory accesses leak the scalar, so the agent must never sign with this: {@code
 * ArchitectureTest} allows only the lab module to use it. Thread-safe.
 */
public final class BasePoint {
  private BasePoint() {}

  /**
   * Multiplies the base point by a scalar and returns the encoded point (RFC 8032 section 5.1.2).
   */
  public static BigInteger times(BigInteger number) {
    PointTable base = PointTables.SHARED.of(CurvePoint.BASE).orElseThrow();
    return base.timesMinus(number.mod(CurvePoint.ORDER), base, BigInteger.ZERO).encoded();
  }
}
