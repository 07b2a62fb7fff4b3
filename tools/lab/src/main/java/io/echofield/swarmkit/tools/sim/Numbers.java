package io.echofield.swarmkit.tools.sim;

/** Parses the numbers in a scenario. An invalid one causes a {@link ScenarioException}. */
final class Numbers {
  private Numbers() {}

  static long parseLong(String word) {
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      throw new ScenarioException("\"" + word + "\" is not a number");
    }
  }

  static int parsePositiveInt(String word) {
    long number = parseLong(word);
    if (number < 1 || number > Integer.MAX_VALUE) {
      throw new ScenarioException("\"" + word + "\" must be between 1 and 2147483647");
    }
    return (int) number;
  }

  /** Parses a probability. */
  static double parseProbability(String word) {
    return ScenarioException.validated(() -> Double.parseDouble(word));
  }
}
