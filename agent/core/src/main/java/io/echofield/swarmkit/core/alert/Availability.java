package io.echofield.swarmkit.core.alert;

/**
 * When a machine is expected to be reachable: the setting {@code presence}.
 *
 * @param intermittent whether it comes and goes
 * @param longestAbsenceMillis the silence after which such a machine is overdue; 0 for never
 */
public record Availability(boolean intermittent, long longestAbsenceMillis) {
  public static final Availability ALWAYS = new Availability(false, 0);
  public static final Availability SOMETIMES = new Availability(true, 0);

  /** Returns that of a machine that comes and goes. Records keep only whole seconds. */
  public static Availability absentUpTo(long millis) {
    return new Availability(true, millis / 1_000 * 1_000);
  }
}
