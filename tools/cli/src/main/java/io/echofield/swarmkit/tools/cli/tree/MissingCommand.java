package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Stands in for a command whose package is not installed, and names that package. */
@Command(
    customSynopsis = "${COMMAND-FULL-NAME} ...",
    description = "Not installed here: it comes with the package echofield-lab.")
final class MissingCommand implements Callable<Integer> {
  /** The commands of the package echofield-lab. */
  static final List<CommandEntry> LAB_COMMANDS =
      List.of(placeholder("crash-test"), placeholder("sim"), placeholder("bench"));

  private final String name;

  /**
   * Accepts any further words, so that the parser does not reject them before {@link #call} runs.
   */
  @SuppressWarnings("UnusedVariable")
  @Unmatched
  private List<String> ignoredArguments = new ArrayList<>();

  private MissingCommand(String name) {
    this.name = name;
  }

  private static CommandEntry placeholder(String name) {
    return CommandEntry.of(name, globals -> new MissingCommand(name));
  }

  @Override
  public Integer call() {
    throw new Failure(
        Exit.UNAVAILABLE,
        "\"" + name + "\" is not installed here",
        "install the package echofield-lab, or run it from a checkout: tools/echofield " + name);
  }
}
