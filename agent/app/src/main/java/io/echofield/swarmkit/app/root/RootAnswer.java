package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.remedy.RemedyException;
import java.util.Locale;

/**
 * What became of a request.
 *
 * @param text for people; only the output of a script has several lines
 */
record RootAnswer(End end, String text) {
  /** How it ended. */
  enum End {
    DONE,
    FAILED,
    /** Nothing was tried, so a rule does not continue with its next step. */
    UNTRIED
  }

  static RootAnswer of(RemedyException failure) {
    return new RootAnswer(failure.isUntried() ? End.UNTRIED : End.FAILED, failure.getMessage());
  }

  /** The line that goes over the wire, with a tab for each line feed of the text. */
  String line() {
    return end.name().toLowerCase(Locale.ROOT) + " " + text.replace('\t', ' ').replace('\n', '\t');
  }

  /**
   * Returns the text of an action that is done.
   *
   * @param line the last line that the other side wrote
   * @throws RemedyException with the text of any other end
   */
  static String read(String line) throws RemedyException {
    for (End end : End.values()) {
      String start = end.name().toLowerCase(Locale.ROOT) + " ";
      if (line.startsWith(start)) {
        String text = line.substring(start.length()).replace('\t', '\n');
        if (end == End.DONE) {
          return text;
        }
        throw end == End.UNTRIED ? RemedyException.untried(text) : new RemedyException(text);
      }
    }
    throw new RemedyException(
        line.isEmpty()
            ? "the process with root's rights gave no answer; see journalctl -u 'echofield-root@*'"
            : line);
  }
}
