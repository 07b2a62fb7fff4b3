package io.echofield.swarmkit.tools.cli.tree;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A command that {@code bin/ask-agent.sh} asks the agent to run.
 *
 * @param build the caller's {@code lib/BUILD}
 * @param zone the caller's {@code TZ}
 * @param columns the width of the caller's terminal; 0 if the output goes elsewhere
 * @param node the value of {@code -n} by which the script chose this agent, or empty
 * @param dataDir the same for {@code --data-dir}
 */
record QuickRequest(
    String build,
    String zone,
    int columns,
    boolean colourWanted,
    String node,
    String dataDir,
    List<String> arguments) {
  private static final int FIRST_ARGUMENT = 6;
  private static final int CHARACTERS_MAX = 8_192;

  private static final List<List<String>> COMMANDS =
      List.of(
          List.of("status"), List.of("check"), List.of("node", "list"), List.of("task", "list"));

  /** Options that neither wait, nor ask, nor use the caller's files or environment. */
  private static final Set<String> OPTIONS =
      Set.of(
          """
          -n --node-id --data-dir -o --output -q --quiet -v --verbose --no-color --timeout
          --need-link -w --warning -c --critical -t --readings --sort
          --status --on --node --action --search --all --archived --limit --after
          """
              .split("\\s"));

  /** Reads the components in their order, each with a zero character after it. */
  static Optional<QuickRequest> parse(String text) {
    if (text.length() > CHARACTERS_MAX || !text.endsWith("\0")) {
      return Optional.empty();
    }
    List<String> fields = List.of(text.substring(0, text.length() - 1).split("\0", -1));
    if (fields.size() <= FIRST_ARGUMENT || !fields.get(2).matches("[0-9]{1,4}")) {
      return Optional.empty();
    }
    return Optional.of(
        new QuickRequest(
            fields.get(0),
            fields.get(1),
            Integer.parseInt(fields.get(2)),
            fields.get(3).isEmpty(),
            fields.get(4),
            fields.get(5),
            fields.subList(FIRST_ARGUMENT, fields.size())));
  }

  /** Whether the command and all its options are known to do nothing but read from the agent. */
  boolean onlyReads() {
    List<String> words = CommandTree.positionalArguments(arguments);
    return COMMANDS.stream()
            .anyMatch(name -> words.stream().limit(name.size()).toList().equals(name))
        && arguments.stream()
            .filter(argument -> argument.startsWith("-"))
            .map(option -> option.replaceFirst("^(--[^=]+)=.*|^(-[cnotw]).*", "$1$2"))
            .allMatch(OPTIONS::contains);
  }
}
