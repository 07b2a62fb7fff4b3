package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.time.Spans;

/**
 * How long a condition must hold before its rule fires: in a number of health cycles, or for a
 * time.
 *
 * @param cycles number of cycles in which the condition must hold, 1 to {@value #CYCLES_MAX}; 1 if
 *     {@code millis} is set
 * @param of number of recent cycles considered; equal to {@code cycles} if they must be consecutive
 * @param millis how long the condition must hold without interruption; 0 to count cycles instead
 */
public record Hold(int cycles, int of, long millis) {
  public static final int CYCLES_MAX = 1_000;
  public static final long MILLIS_MAX = 30 * 86_400_000L;

  /** The condition must hold in the newest cycle. */
  public static final Hold NOW = cycles(1);

  /** The default: three consecutive cycles. */
  public static final Hold USUAL = cycles(3);

  public Hold {
    if (cycles < 1 || of < cycles || of > CYCLES_MAX) {
      throw new IllegalArgumentException(
          "cycles must be 1 to " + CYCLES_MAX + " but was " + cycles + " of " + of);
    }
    if (millis < 0 || millis > MILLIS_MAX) {
      throw new IllegalArgumentException(
          "hold must be 0 to 30 days but was " + Spans.exact(millis));
    }
  }

  public static Hold cycles(int cycles) {
    return new Hold(cycles, cycles, 0);
  }

  public static Hold some(int cycles, int of) {
    return new Hold(cycles, of, 0);
  }

  public static Hold time(long millis) {
    return new Hold(1, 1, millis);
  }

  /** Formats this duration in rule syntax, without the keyword {@code for}. */
  public String text() {
    if (millis > 0) {
      return Spans.text(millis);
    }
    return of == cycles ? cycles + " cycles" : cycles + " of " + of + " cycles";
  }
}
