package io.echofield.swarmkit.tools.cli.tree;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Rejects repeated options for which picocli would silently keep the last value: a key with two
 * values, or an option both before and after a subcommand.
 */
final class RepeatedOptions {
  private RepeatedOptions() {}

  static void check(ParseResult parsed) {
    Map<String, String> values = new HashMap<>();
    List<CommandLine> commands = parsed.asCommandLineList();
    for (CommandLine command : commands) {
      for (OptionSpec option : command.getParseResult().matchedOptionsSet()) {
        boolean keyed = option.paramLabel().equals("KEY=VALUE");
        for (String value : option.originalStringValues()) {
          String name = option.longestName() + (keyed ? " " + value.split("=", 2)[0] : "");
          String previous = values.put(name, value);
          if ((keyed || !option.isMultiValue()) && previous != null && !previous.equals(value)) {
            throw new ParameterException(commands.getLast(), errorMessage(name));
          }
        }
      }
    }
  }

  /** Returns the error message for a repeated option. Omits the values, which may be secret. */
  static String errorMessage(String name) {
    return name + " is given twice; specify it only once";
  }
}
