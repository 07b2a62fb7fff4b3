package io.echofield.swarmkit.tools.measure;

/**
 * One measured value of one trial.
 *
 * @param coversEarlierRounds whether it replaces the numbers of the rounds before
 */
public record Measurement(Metric metric, double value, boolean coversEarlierRounds) {
  /** Creates a measurement that covers only the current round. */
  public Measurement(Metric metric, double value) {
    this(metric, value, false);
  }

  /** Returns a number that was measured over all rounds so far. */
  public static Measurement ofAllRounds(Metric metric, double value) {
    return new Measurement(metric, value, true);
  }
}
