package io.echofield.swarmkit.tools.manual;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The help of a command and its subcommands, for the manual page and shell completion.
 *
 * @param path the full name: {@code task add}; empty for the program itself
 * @param synopsis the complete synopsis on one line
 * @param description sentences; lists of commands show only the first
 * @param options the command's own options; global ones belong to the program
 * @param operands its parameters
 * @param note a sentence on exit codes, or empty
 * @param examples example command lines; each may have a comment after two or more spaces
 */
public record CommandText(
    String path,
    String synopsis,
    List<String> description,
    List<ArgumentText> options,
    List<ArgumentText> operands,
    String note,
    List<String> examples,
    List<CommandText> subcommands) {
  private static final String EXAMPLES = "Examples";

  /** Returns the help of a program with all registered commands. */
  public static CommandText of(CommandLine program) {
    return of(program, "");
  }

  private static CommandText of(CommandLine line, String path) {
    CommandSpec spec = line.getCommandSpec();
    UsageMessageSpec usage = spec.usageMessage();
    List<CommandText> subcommands = new ArrayList<>();
    line.getSubcommands()
        .forEach((name, command) -> subcommands.add(of(command, (path + " " + name).strip())));
    return new CommandText(
        path,
        String.join(" ", usage.customSynopsis()).replaceAll("\\s+", " "),
        List.of(usage.description()),
        spec.options().stream()
            .filter(option -> !option.hidden() && !option.inherited())
            .map(CommandText::option)
            .toList(),
        spec.positionalParameters().stream()
            .map(operand -> ArgumentText.of(List.of(), operand))
            .toList(),
        String.format(usage.footerHeading()).replace(EXAMPLES, "").strip(),
        Arrays.stream(usage.footer()).map(String::strip).toList(),
        List.copyOf(subcommands));
  }

  private static ArgumentText option(OptionSpec option) {
    return ArgumentText.of(List.of(option.names()), option);
  }

  /** Returns this command and all its subcommands, parents first. */
  Stream<CommandText> all() {
    return Stream.concat(Stream.of(this), subcommands.stream().flatMap(CommandText::all));
  }

  /** Returns the last word of the path. */
  String name() {
    return path.substring(path.lastIndexOf(' ') + 1);
  }

  /** Returns the first sentence without its full stop, for lists of commands. */
  String summary() {
    return description.isEmpty() ? "" : description.getFirst().replaceFirst("\\.$", "");
  }
}
