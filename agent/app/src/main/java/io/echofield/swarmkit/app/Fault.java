package io.echofield.swarmkit.app;

/**
 * An error in the configuration.
 *
 * @param message what is wrong and, after a semicolon, what to do
 */
public record Fault(Origin at, String message) {
  /** Formats the error as one line: {@code echo_config.yaml:3:5: problem; advice}. */
  public String line() {
    return at.text() + ": " + message;
  }
}
