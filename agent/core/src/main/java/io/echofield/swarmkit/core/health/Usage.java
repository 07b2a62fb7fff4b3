package io.echofield.swarmkit.core.health;

/**
 * How much a node uses of a resource.
 *
 * @param percent of the limit, at which the node refuses new tasks; a reserve lies beyond it
 * @param detail the amounts, for an operator: {@code 410 of 800 MB}
 */
public record Usage(Resource resource, long percent, String detail) {
  public static final int DEGRADED_PERCENT = 50;
  public static final int CRITICAL_PERCENT = 75;
  public static final int FULL_PERCENT = 100;

  /** A state ends this many points below the value at which it begins. */
  public static final int MARGIN_POINTS = 5;

  /** Lower values have no effect, so they need not be measured exactly. */
  public static final int NOTABLE_PERCENT = DEGRADED_PERCENT - MARGIN_POINTS;

  /** Returns a usage that is too low to be measured. */
  public static Usage low(Resource resource) {
    return new Usage(resource, 0, "");
  }
}
