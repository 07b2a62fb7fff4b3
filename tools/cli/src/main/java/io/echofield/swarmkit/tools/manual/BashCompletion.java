package io.echofield.swarmkit.tools.manual;

import java.util.stream.Collectors;

/** Writes the completion script for bash 4 or newer. The script needs no other package. */
final class BashCompletion {
  private static final String COMMAND_FUNCTION_START =
      """
      # Sets what may follow a command: subcommands, options and parameters.
      _echofield_verb() {
        verbs='' options='' operand=''
        case $1 in
      """;

  private static final String SCRIPT_END =
      """
          *) return 1 ;;
        esac
      }

      _echofield() {
        local current=${COMP_WORDS[COMP_CWORD]} verb='' option='' offer verbs options operand value word i
        _echofield_verb ''
        for ((i = 1; i < COMP_CWORD; i++)); do
          word=${COMP_WORDS[i]}
          if [[ -n $option ]]; then
            # Bash splits --output=json into three words.
            [[ $word == '=' ]] || option=''
          elif [[ $word == -* ]]; then
            if _echofield_value "$verb $word"; then option=$word; fi
          elif [[ " $verbs " == *" $word "* ]]; then
            verb=${verb:+$verb }$word
            _echofield_verb "$verb"
          fi
        done
        if [[ -n $option ]]; then
          _echofield_value "$verb $option"
          offer=$value
          [[ $current == '=' ]] && current=''
        elif [[ $current == -* ]]; then
          offer="words $options $_echofield_options"
        else
          offer=${verbs:+words $verbs}
          offer=${offer:-$operand}
        fi
        COMPREPLY=()
        case $offer in
          file) compopt -o filenames 2>/dev/null; mapfile -t COMPREPLY < <(compgen -f -- "$current") ;;
          folder) compopt -o filenames 2>/dev/null; mapfile -t COMPREPLY < <(compgen -d -- "$current") ;;
          words*) mapfile -t COMPREPLY < <(compgen -W "${offer#words}" -- "$current") ;;
        esac
      }
      complete -F _echofield echofield
      """;

  private BashCompletion() {}

  static String script(CommandText program) {
    StringBuilder script = new StringBuilder(Completion.HEADER).append("bash\n\n");
    script.append("_echofield_options='");
    script.append(Completion.optionNames(program)).append("'\n\n");
    script.append(COMMAND_FUNCTION_START);
    program.all().forEach(command -> appendCommand(script, command));
    script.append(Completion.values(program));
    return script.append(SCRIPT_END).toString();
  }

  private static void appendCommand(StringBuilder script, CommandText command) {
    String commands =
        command.subcommands().stream().map(CommandText::name).collect(Collectors.joining(" "));
    String options = command.path().isEmpty() ? "" : Completion.optionNames(command);
    script.append("    '").append(command.path()).append("')");
    appendAssignment(script, "verbs", commands);
    appendAssignment(script, "options", options);
    appendAssignment(script, "operand", Completion.operand(command));
    script.append(" ;;\n");
  }

  private static void appendAssignment(StringBuilder script, String name, String value) {
    if (!value.isEmpty()) {
      script.append(' ').append(name).append("='").append(value).append('\'');
    }
  }
}
