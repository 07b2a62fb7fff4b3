package io.echofield.swarmkit.tools.sim;

/** Parses the numbers in a scenario. An invalid one causes a {@link ScenarioException}. */
final class Numbers {
  private Numbers() {}

  static long number(String word) {
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      throw new ScenarioException("\"" + word + "\" is not a number");
    }
  }

  static int positive(String word) {
    long number = number(word);
    if (number < 1 || number > Integer.MAX_VALUE) {
      throw new ScenarioException("\"" + word + "\" must be between 1 and 2147483647");
    }
    return (int) number;
  }

  /** Parses a probability. */
  static double share(String word) {
    return ScenarioException.legal(() -> Double.parseDouble(word));
  }
}
