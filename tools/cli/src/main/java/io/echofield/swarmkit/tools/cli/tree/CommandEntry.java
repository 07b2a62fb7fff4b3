package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Subcommand;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A named command and its subcommands.
 *
 * @param command creates the annotated object that picocli fills and runs
 */
public record CommandEntry(
    String name, Function<Globals, Object> command, List<CommandEntry> subcommands) {
  public CommandEntry {
    subcommands = List.copyOf(subcommands);
  }

  /** Returns a command without subcommands. */
  public static CommandEntry of(String name, Function<Globals, Object> command) {
    return new CommandEntry(name, command, List.of());
  }

  static CommandEntry of(String name, Supplier<Subcommand> constructor) {
    return of(name, withGlobals(constructor));
  }

  /** Returns a function that creates a command of this package and gives it the global options. */
  static Function<Globals, Object> withGlobals(Supplier<Subcommand> constructor) {
    return globals -> {
      Subcommand command = constructor.get();
      command.globals = globals;
      return command;
    };
  }

  /**
   * Returns a command that needs a subcommand.
   *
   * @param synopsis what help shows after the program's name: {@code node list|forget}
   */
  public static CommandEntry group(
      String name, String synopsis, String description, CommandEntry... subcommands) {
    return new CommandEntry(
        name,
        globals -> CommandGroup.of(globals, name, synopsis, description),
        List.of(subcommands));
  }
}
