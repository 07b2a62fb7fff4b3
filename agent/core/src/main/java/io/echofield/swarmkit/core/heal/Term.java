package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Reading;

/**
 * One term of a rule's condition: a comparison between a reading and a threshold that must hold for
 * a given duration.
 *
 * @param thresholdMilli the threshold, in thousandths of the reading's unit
 */
public record Term(String reading, Comparison comparison, long thresholdMilli, Hold hold) {
  /** Suffix of readings that are 1 while something works, else 0. */
  public static final String UP = "_up";

  public Term {
    if (!Reading.isLegalName(reading)) {
      throw new IllegalArgumentException("invalid reading name: \"" + reading + "\"");
    }
  }

  /** {@code NAME down}: the reading {@code NAME_up} is 0. */
  public static Term down(String name, Hold hold) {
    return new Term(name + UP, Comparison.LESS, 1_000, hold);
  }

  /** {@code NAME up}: the reading {@code NAME_up} is 1. */
  public static Term up(String name, Hold hold) {
    return new Term(name + UP, Comparison.GREATER_OR_EQUAL, 1_000, hold);
  }

  boolean holds(Reading measured) {
    return comparison.holds(measured.milli(), thresholdMilli);
  }

  /** Formats this term in configuration syntax, without its duration. */
  public String text() {
    if (reading.endsWith(UP)) {
      String name = reading.substring(0, reading.length() - UP.length());
      if (this.equals(down(name, hold))) {
        return name + " down";
      } else if (this.equals(up(name, hold))) {
        return name + " up";
      }
    }
    return reading + " " + comparison.symbol() + " " + Reading.decimal(thresholdMilli);
  }
}
