package io.echofield.swarmkit.tools.manual;

import java.util.List;
import java.util.stream.Collectors;

/** Writes the completion script for fish. */
final class FishCompletion {
  private static final String POSITION_FUNCTION_START =
      """
      # Whether these are the commands typed so far.
      function __echofield_at --argument-names wanted
          set -l verb ''
          set -l value no
          for word in (commandline -opc)[2..-1]
              if test $value = yes
                  set value no
                  continue
              end
              switch "$verb $word"
      """;

  private static final String SKIP_VALUE =
      """
                      set value yes
      """;

  private static final String POSITION_FUNCTION_END =
      """
                      set verb (string trim "$verb $word")
              end
          end
          test "$verb" = "$wanted"
      end

      complete -c echofield -f
      """;

  private FishCompletion() {}

  static String script(CommandText program) {
    StringBuilder script =
        new StringBuilder(Completion.HEADER).append("fish\n\n").append(POSITION_FUNCTION_START);
    appendCase(
        script,
        program
            .all()
            .flatMap(command ->
                command.options().stream()
                    .filter(ArgumentText::takesValue)
                    .flatMap(option -> option.names().stream())
                    .map(name -> (command.path().isEmpty() ? "*" : command.path()) + " " + name))
            .toList());
    script.append(SKIP_VALUE);
    appendCase(
        script,
        program
            .all()
            .filter(command -> !command.path().isEmpty())
            .map(command -> command.path().contains(" ") ? command.path() : " " + command.path())
            .toList());
    script.append(POSITION_FUNCTION_END);
    program.all().forEach(command -> appendCommand(script, command));
    return script.toString();
  }

  private static void appendCase(StringBuilder script, List<String> patterns) {
    script.append("            case ");
    script.append(patterns.stream().map(FishCompletion::quote).collect(Collectors.joining(" ")));
    script.append('\n');
  }

  private static void appendCommand(StringBuilder script, CommandText command) {
    String condition = " -n \"__echofield_at '" + command.path() + "'\"";
    for (CommandText subcommand : command.subcommands()) {
      add(script, condition + " -a " + subcommand.name(), subcommand.summary());
    }
    for (ArgumentText option : command.options()) {
      String names =
          option.names().stream().map(FishCompletion::name).collect(Collectors.joining());
      add(
          script,
          (command.path().isEmpty() ? "" : condition) + names + value(option.value()),
          option.description());
    }
    command.operands().stream()
        .findFirst()
        .map(operand -> value(operand.value()))
        .filter(value -> !value.equals(FREE_TEXT_FLAG))
        .ifPresent(value -> add(script, condition + value.replaceFirst("^ -[rx]", ""), ""));
  }

  private static final String FREE_TEXT_FLAG = " -x";

  private static String name(String name) {
    return name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1);
  }

  private static String value(ValueText value) {
    return switch (value.kind()) {
      case NONE -> "";
      case WORDS -> " -x -a " + quote(String.join(" ", value.words()));
      case FILE -> " -r -F";
      case FOLDER -> " -x -a '(__fish_complete_directories)'";
      case FREE -> FREE_TEXT_FLAG;
    };
  }

  private static void add(StringBuilder script, String what, String description) {
    script.append("complete -c echofield").append(what);
    if (!description.isEmpty()) {
      script.append(" -d ").append(quote(description));
    }
    script.append('\n');
  }

  private static String quote(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
