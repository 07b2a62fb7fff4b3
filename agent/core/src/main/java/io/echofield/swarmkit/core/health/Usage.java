package io.echofield.swarmkit.core.health;

/**
 * How much a node uses of a resource.
 *
 * @param percent usage as a percentage of the limit at which the node refuses new tasks; a reserve
 *     remains above it
 * @param detail the amounts, for an operator: {@code 410 of 800 MB}
 */
public record Usage(Resource resource, long percent, String detail) {
  public static final int DEGRADED_PERCENT = 50;
  public static final int CRITICAL_PERCENT = 75;
  public static final int FULL_PERCENT = 100;

  /** Hysteresis: a state ends this many percentage points below its threshold. */
  public static final int HYSTERESIS_POINTS = 5;

  /** Lowest usage that can affect the health state. Lower values need not be measured exactly. */
  public static final int NOTABLE_PERCENT = DEGRADED_PERCENT - HYSTERESIS_POINTS;

  /** Returns a usage that is too low to be measured. */
  public static Usage low(Resource resource) {
    return new Usage(resource, 0, "");
  }
}
