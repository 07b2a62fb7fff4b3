package io.echofield.swarmkit.tools.manual;

import java.util.List;
import java.util.stream.Collectors;

/** Writes the completion script for fish. */
final class FishCompletion {
  private static final String AT =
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

  private static final String VERBS =
      """
                      set value yes
      """;

  private static final String COMPLETE =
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
    StringBuilder script = new StringBuilder(Completion.HEAD).append("fish\n\n").append(AT);
    branch(
        script,
        program
            .all()
            .flatMap(
                command ->
                    command.options().stream()
                        .filter(ArgumentText::takesWord)
                        .flatMap(option -> option.names().stream())
                        .map(
                            name -> (command.path().isEmpty() ? "*" : command.path()) + " " + name))
            .toList());
    script.append(VERBS);
    branch(
        script,
        program
            .all()
            .filter(command -> !command.path().isEmpty())
            .map(command -> command.path().contains(" ") ? command.path() : " " + command.path())
            .toList());
    script.append(COMPLETE);
    program.all().forEach(command -> command(script, command));
    return script.toString();
  }

  private static void branch(StringBuilder script, List<String> patterns) {
    script.append("            case ");
    script.append(patterns.stream().map(FishCompletion::quoted).collect(Collectors.joining(" ")));
    script.append('\n');
  }

  private static void command(StringBuilder script, CommandText command) {
    String at = " -n \"__echofield_at '" + command.path() + "'\"";
    for (CommandText below : command.below()) {
      add(script, at + " -a " + below.name(), below.summary());
    }
    for (ArgumentText option : command.options()) {
      String names =
          option.names().stream().map(FishCompletion::name).collect(Collectors.joining());
      add(
          script,
          (command.path().isEmpty() ? "" : at) + names + value(option.value()),
          option.description());
    }
    command.operands().stream()
        .findFirst()
        .map(operand -> value(operand.value()))
        .filter(value -> !value.equals(FREE))
        .ifPresent(value -> add(script, at + value.replaceFirst("^ -[rx]", ""), ""));
  }

  private static final String FREE = " -x";

  private static String name(String name) {
    return name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1);
  }

  private static String value(ValueText value) {
    return switch (value.kind()) {
      case NONE -> "";
      case WORDS -> " -x -a " + quoted(String.join(" ", value.words()));
      case FILE -> " -r -F";
      case FOLDER -> " -x -a '(__fish_complete_directories)'";
      case FREE -> FREE;
    };
  }

  private static void add(StringBuilder script, String what, String description) {
    script.append("complete -c echofield").append(what);
    if (!description.isEmpty()) {
      script.append(" -d ").append(quoted(description));
    }
    script.append('\n');
  }

  private static String quoted(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
