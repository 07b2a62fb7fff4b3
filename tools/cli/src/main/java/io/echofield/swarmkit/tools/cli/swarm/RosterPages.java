package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.app.membership.answers.RosterCopy;
import io.echofield.swarmkit.app.membership.answers.RosterPage;
import io.echofield.swarmkit.tools.cli.Answers;
import io.echofield.swarmkit.tools.cli.NewFile;
import io.echofield.swarmkit.tools.cli.SecretText;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.ProgressLine;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/**
 * Copies a long roster between an agent and a membership file, where it follows the membership: one
 * line for each page.
 *
 * <p>The membership is valid without the roster pages, so a failure only sets {@code
 * roster_complete} to false in the answer, with the reason in {@code roster_problem}.
 */
final class RosterPages {
  private static final String PAGE_PREFIX = SecretText.ROSTER_PREFIX;
  private static final String COMPLETE_FIELD = "roster_complete";
  private static final String PROBLEM_FIELD = "roster_problem";

  private RosterPages() {}

  /** Appends the roster to a membership file that lacks it, and returns the updated invitation. */
  static ApiAnswer write(AgentCalls agent, ApiAnswer invited, NewFile file) {
    if (!lacksRoster(invited)) {
      return invited;
    }
    try {
      RosterPage read = readPage(agent, Map.of());
      while (read.page().isPresent()) {
        file.append(PAGE_PREFIX + read.page().get() + "\n");
        read = readPage(agent, Map.of("after", read.last().orElseThrow()));
      }
      file.syncAppended();
      return Answers.with(invited, COMPLETE_FIELD, true);
    } catch (IOException e) {
      // Discard a partial roster: it could list members that were removed later.
      file.dropAppended();
      return Answers.with(invited, PROBLEM_FIELD, e.getMessage());
    }
  }

  /** Gives the pages to a node that has joined without a roster; returns the amended answer. */
  static ApiAnswer read(
      AgentCalls agent, ApiAnswer joined, InputStream pages, ProgressLine progress) {
    if (!lacksRoster(joined)) {
      return joined;
    }
    try {
      ApiAnswer lastAnswer = joined;
      long startNanos = System.nanoTime();
      for (String line = readLine(pages); line.startsWith(PAGE_PREFIX); line = readLine(pages)) {
        progress.showElapsed(
            "reading the roster", (System.nanoTime() - startNanos) / 1_000_000_000L);
        lastAnswer =
            call(agent, "roster.take", Map.of("page", line.substring(PAGE_PREFIX.length())));
      }
      return lacksRoster(lastAnswer)
          ? Answers.with(joined, PROBLEM_FIELD, "the file is incomplete")
          : Answers.with(joined, COMPLETE_FIELD, true);
    } catch (IOException e) {
      return Answers.with(joined, PROBLEM_FIELD, e.getMessage());
    }
  }

  private static boolean lacksRoster(ApiAnswer answer) {
    return !AnswerFields.of(answer).as(RosterCopy.class).rosterComplete().orElse(true);
  }

  private static RosterPage readPage(AgentCalls agent, Map<String, Object> arguments)
      throws IOException {
    return AnswerFields.of(call(agent, "roster.read", arguments)).as(RosterPage.class);
  }

  private static ApiAnswer call(AgentCalls agent, String verb, Map<String, Object> arguments)
      throws IOException {
    ApiAnswer answer = agent.call(verb, arguments);
    if (answer.isError()) {
      throw new IOException(answer.text("error"));
    }
    return answer;
  }

  /**
   * Reads the next line; empty at the end of input. Truncates a line that is longer than any page.
   */
  private static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    int next = in.read();
    while (next >= 0 && next != '\n' && line.length() < SecretText.MEMBERSHIP_BYTES_MAX) {
      line.append((char) next);
      next = in.read();
    }
    return line.toString().strip();
  }
}
