package io.echofield.swarmkit.tools.sim;

import java.util.function.Supplier;

/** A line of a scenario is invalid; the message says which and why. */
public final class ScenarioException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception to which {@link #withStatement} adds the statement. */
  ScenarioException(String reason) {
    super(reason);
  }

  /**
   * Creates an exception for a statement; {@code location} is the position of its line, or empty.
   */
  ScenarioException(String location, Statement statement, String reason) {
    super(location + "\"" + statement.text() + "\": " + reason);
  }

  private ScenarioException(String text, ScenarioException cause) {
    super(text, cause);
  }

  /** Returns the same exception with its statement. */
  ScenarioException withStatement(Statement statement) {
    return new ScenarioException("\"" + statement.text() + "\": " + getMessage(), this);
  }

  /** Returns the same exception with a position: the beginning of a message, or empty. */
  ScenarioException withLocation(String location) {
    return new ScenarioException(location + getMessage(), this);
  }

  /**
   * Converts words of a scenario to a value.
   *
   * @throws ScenarioException if {@code supplier} throws an {@link IllegalArgumentException},
   *     because the words are invalid
   */
  static <T> T validated(Supplier<T> supplier) {
    try {
      return supplier.get();
    } catch (IllegalArgumentException e) {
      throw new ScenarioException(e.getMessage());
    }
  }
}
