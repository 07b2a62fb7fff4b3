package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.health.Usage;

/** Measures how much a node uses of a resource. */
@FunctionalInterface
public interface Gauge {
  /**
   * Returns the usage. Called on the driver thread before each step, at least every few seconds, so
   * most calls must be very cheap.
   */
  Usage measure(long nowMonoMillis);
}
