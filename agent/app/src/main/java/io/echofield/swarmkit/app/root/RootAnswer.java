package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.remedy.RemedyException;
import java.util.Locale;

/**
 * The root process's response to a request.
 *
 * @param text a human-readable result; only a script's output has several lines
 */
record RootAnswer(Outcome outcome, String text) {
  /** The outcome of a request. */
  enum Outcome {
    DONE,
    FAILED,
    /** The action was not attempted, so a rule does not escalate to its next step. */
    UNTRIED
  }

  static RootAnswer of(RemedyException failure) {
    return new RootAnswer(
        failure.isUntried() ? Outcome.UNTRIED : Outcome.FAILED, failure.getMessage());
  }

  /** The line that goes over the wire, with a tab for each line feed of the text. */
  String line() {
    return outcome.name().toLowerCase(Locale.ROOT)
        + " "
        + text.replace('\t', ' ').replace('\n', '\t');
  }

  /**
   * Parses a response and returns its text if the action succeeded.
   *
   * @param line the last line that the root process wrote
   * @throws RemedyException with the response's text if the action failed or was not tried
   */
  static String read(String line) throws RemedyException {
    for (Outcome outcome : Outcome.values()) {
      String start = outcome.name().toLowerCase(Locale.ROOT) + " ";
      if (line.startsWith(start)) {
        String text = line.substring(start.length()).replace('\t', '\n');
        if (outcome == Outcome.DONE) {
          return text;
        }
        throw outcome == Outcome.UNTRIED
            ? RemedyException.untried(text)
            : new RemedyException(text);
      }
    }
    throw new RemedyException(
        line.isEmpty()
            ? "the root process did not respond; see journalctl -u 'echofield-root@*'"
            : line);
  }
}
