package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.List;

/** Selects round values for the labels of an axis that begins at 0. */
final class Ticks {
  /** Limit of steps on an axis, so that labels do not overlap. */
  private static final int STEPS_MAX = 6;

  private static final List<Integer> DECIMAL_STEPS = List.of(1, 2, 5);
  private static final List<Integer> BASE_60_STEPS = List.of(1, 2, 5, 10, 15, 30);
  private static final List<Unit> UNITS =
      List.of(
          new Unit("ms", 1, List.of(1, 2, 5, 10, 20, 50, 100, 200, 500)),
          new Unit("s", 1_000, BASE_60_STEPS),
          new Unit("min", 60_000, BASE_60_STEPS),
          new Unit("h", 3_600_000, List.of(1, 2, 3, 6, 12)));
  private static final Unit DAY = new Unit("d", 86_400_000, List.of());

  /** A label and its value. */
  record Tick(long value, String text) {}

  /**
   * A time unit and its multiples that are allowed as axis steps; an empty list allows any decimal
   * step.
   */
  private record Unit(String symbol, long millis, List<Integer> steps) {}

  private Ticks() {}

  /** Returns labels up to {@code maximum} or the next round number above it. */
  static List<Tick> ofNumbers(long maximum) {
    long step = decimalStep(maximum);
    List<Tick> ticks = new ArrayList<>();
    for (long value = 0; value < maximum + step; value += step) {
      ticks.add(new Tick(value, Texts.format("%,d", value)));
    }
    return ticks;
  }

  /** Returns labels up to {@code millis}. */
  static List<Tick> ofTime(long millis) {
    for (Unit unit : UNITS) {
      for (int count : unit.steps) {
        if (millis / (count * unit.millis) <= STEPS_MAX) {
          return ofTime(millis, unit, count);
        }
      }
    }
    return ofTime(millis, DAY, decimalStep(millis / DAY.millis));
  }

  private static List<Tick> ofTime(long millis, Unit unit, long count) {
    List<Tick> ticks = new ArrayList<>();
    ticks.add(new Tick(0, "0"));
    for (long value = count; value * unit.millis <= millis; value += count) {
      ticks.add(new Tick(value * unit.millis, value + " " + unit.symbol));
    }
    return ticks;
  }

  /** Returns the smallest of 1, 2, 5, 10, 20 ... that makes few enough steps. */
  private static long decimalStep(long maximum) {
    for (long decade = 1; ; decade *= 10) {
      for (int digit : DECIMAL_STEPS) {
        if (maximum / (digit * decade) <= STEPS_MAX) {
          return digit * decade;
        }
      }
    }
  }
}
