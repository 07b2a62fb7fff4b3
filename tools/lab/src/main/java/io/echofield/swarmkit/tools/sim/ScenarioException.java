package io.echofield.swarmkit.tools.sim;

import java.util.function.Supplier;

/** A line of a scenario is invalid; the message says which and why. */
public final class ScenarioException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception to which {@link #in} adds the statement. */
  ScenarioException(String why) {
    super(why);
  }

  /** Creates an exception for a statement; {@code place} is the position of its line, or empty. */
  ScenarioException(String place, Statement statement, String why) {
    super(place + "\"" + statement.text() + "\": " + why);
  }

  private ScenarioException(String text, ScenarioException cause) {
    super(text, cause);
  }

  /** Returns the same exception with its statement. */
  ScenarioException in(Statement statement) {
    return new ScenarioException("\"" + statement.text() + "\": " + getMessage(), this);
  }

  /** Returns the same exception with a position: the beginning of a message, or empty. */
  ScenarioException at(String place) {
    return new ScenarioException(place + getMessage(), this);
  }

  /**
   * Converts words of a scenario to a value.
   *
   * @throws ScenarioException if {@code made} throws an {@link IllegalArgumentException}, because
   *     the words are invalid
   */
  static <T> T legal(Supplier<T> made) {
    try {
      return made.get();
    } catch (IllegalArgumentException e) {
      throw new ScenarioException(e.getMessage());
    }
  }
}
