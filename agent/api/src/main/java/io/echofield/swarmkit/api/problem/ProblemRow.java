package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A problem in an API answer.
 *
 * @param about the subject of the problem, as passed to {@code ack}
 * @param state the state, which selects the problem's icon
 * @param who who must act: the code of a {@link Responsible}
 * @param fields the values of the placeholders in the problem's messages
 * @param details the codes of the further sentences in {@code why}
 * @param whyParts if {@code why} names further problems: its part about this one, and one for each
 *     of those
 * @param typeOn the node on which to run the command, if not this one
 * @param byItself whether the problem needs no attention
 * @param ack the command that acknowledges the problem
 * @param known who acknowledged the problem, and until when
 */
public record ProblemRow(
    String id,
    String code,
    String about,
    String state,
    List<String> nodes,
    String who,
    Optional<String> since,
    Optional<Long> ageS,
    Map<String, Object> fields,
    List<String> details,
    String what,
    Optional<String> why,
    Optional<List<String>> whyParts,
    Optional<String> next,
    Optional<String> command,
    Optional<String> typeOn,
    boolean byItself,
    Optional<String> stuck,
    Optional<String> ack,
    Optional<String> knownUntil,
    Optional<String> known)
    implements Inlined, HasCommands {

  /**
   * A problem in {@code status} and {@code node.list}.
   *
   * @param next the next step followed by the command; replaces the problem's own {@code next}
   */
  public record WithCommand(ProblemRow problem, String next) implements HasCommands {
    public static WithCommand of(ProblemRow problem) {
      String next = problem.next.orElse("");
      String start = next.isEmpty() ? "" : next.replaceFirst("[.:]$", "") + ": ";
      return new WithCommand(problem, problem.command.map(start::concat).orElse(next));
    }

    @Override
    public WithCommand withOptions(String options) {
      return new WithCommand(problem.withOptions(options), problem.appendOptions(next, options));
    }
  }

  @Override
  public ProblemRow withOptions(String options) {
    return new ProblemRow(
        id,
        code,
        about,
        state,
        nodes,
        who,
        since,
        ageS,
        fields,
        details,
        what,
        why,
        whyParts,
        next.map(text -> appendOptions(text, options)),
        command.map(text -> appendOptions(text, options)),
        typeOn,
        byItself,
        stuck,
        ack.map(text -> text + options),
        knownUntil,
        known);
  }

  private String appendOptions(String text, String options) {
    boolean isForHere = typeOn.isEmpty() && command.orElse("").startsWith("echofield ");
    if (!isForHere || !text.endsWith(command.get())) {
      return text;
    }
    // Arguments after "--" belong to the remote command.
    int dashes = text.indexOf(" -- ", text.length() - command.get().length());
    return dashes < 0
        ? text + options
        : text.substring(0, dashes) + options + text.substring(dashes);
  }
}
