package io.echofield.swarmkit.tools.manual;

import java.util.stream.Collectors;

/** Shells with a completion script. */
public enum Completion {
  BASH,
  ZSH,
  FISH;

  private static final String VALUE_FUNCTION_START =
      """
        esac
      }

      # Sets the completions of an option's value; fails if the option needs none.
      _echofield_value() {
        case $1 in
      """;

  static final String HEADER =
      "# Completes the words of echofield. Written by: echofield completion ";

  /** Returns the script. It depends only on the commands. */
  public String script(CommandText program) {
    return switch (this) {
      case BASH -> BashCompletion.script(program);
      case ZSH -> ZshCompletion.script(program);
      case FISH -> FishCompletion.script(program);
    };
  }

  static String optionNames(CommandText command) {
    return command.options().stream()
        .flatMap(option -> option.names().stream())
        .collect(Collectors.joining(" "));
  }

  /**
   * Returns a function for bash and zsh that sets {@code value} to the completions of an option's
   * value: one {@code case} branch for each option with a value. The branches match command and
   * option, because an option may have different meanings in two commands.
   */
  static String values(CommandText program) {
    StringBuilder branches = new StringBuilder(VALUE_FUNCTION_START);
    for (CommandText command : program.all().toList()) {
      String before = command.path().isEmpty() ? "*' " : "'" + command.path() + " ";
      for (ArgumentText option : command.options()) {
        if (option.takesValue()) {
          branches.append("    ");
          branches.append(
              option.names().stream()
                  .map(name -> before + name + "'")
                  .collect(Collectors.joining(" | ")));
          branches.append(") value='").append(completionSpec(option.value())).append("' ;;\n");
        }
      }
    }
    return branches.toString();
  }

  /** Returns what bash and zsh complete for the first parameter of a command. */
  static String operand(CommandText command) {
    return command.operands().stream()
        .findFirst()
        .map(one -> completionSpec(one.value()))
        .orElse("");
  }

  private static String completionSpec(ValueText value) {
    return switch (value.kind()) {
      case WORDS -> "words " + String.join(" ", value.words());
      case FILE -> "file";
      case FOLDER -> "folder";
      case NONE, FREE -> "";
    };
  }
}
