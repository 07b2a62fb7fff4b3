package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.ActionName;

/**
 * A rule with one comparison and one action. Kept for programs written against earlier releases.
 */
public class Rule {
  private final String name;
  private final String reading;
  private final Comparison comparison;
  private final long thresholdMilli;
  private final int cycles;
  private final ActionName action;

  public Rule(
      String name,
      String reading,
      Comparison comparison,
      long thresholdMilli,
      int cycles,
      ActionName action) {
    this.name = name;
    this.reading = reading;
    this.comparison = comparison;
    this.thresholdMilli = thresholdMilli;
    this.cycles = cycles;
    this.action = action;
  }

  public String name() {
    return name;
  }

  public String reading() {
    return reading;
  }

  public Comparison comparison() {
    return comparison;
  }

  public long thresholdMilli() {
    return thresholdMilli;
  }

  public int cycles() {
    return cycles;
  }

  public ActionName action() {
    return action;
  }

  /** Returns the condition as in the configuration. */
  public String condition() {
    String threshold = Reading.decimal(thresholdMilli);
    return reading + " " + comparison.symbol() + " " + threshold + " for " + cycles + " cycles";
  }
}
