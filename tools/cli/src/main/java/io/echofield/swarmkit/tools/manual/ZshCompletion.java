package io.echofield.swarmkit.tools.manual;

import java.util.List;
import java.util.function.Function;

/**
 * Writes the completion script for zsh. It can be sourced, or saved as {@code _echofield} in a
 * folder of {@code $fpath}.
 */
final class ZshCompletion {
  private static final String COMMAND_FUNCTION_START =
      """
      # Sets what may follow a command: subcommands, options and parameters.
      _echofield_verb() {
        verbs=() options=()
        case $1 in
      """;

  private static final String SCRIPT_END =
      """
          *) return 1 ;;
        esac
      }

      _echofield() {
        local verb='' option='' offer='' operand value word
        local -a verbs options
        _echofield_verb ''
        for word in "${(@)words[2,CURRENT-1]}"; do
          if [[ -n $option ]]; then
            option=''
          elif [[ $word == -* ]]; then
            if _echofield_value "$verb $word"; then option=$word; fi
          elif (( ${verbs[(I)$word:*]} )); then
            verb=${verb:+$verb }$word
            _echofield_verb "$verb"
          fi
        done
        if [[ -z $option && $PREFIX == --*=* ]] && _echofield_value "$verb ${PREFIX%%=*}"; then
          option=${PREFIX%%=*}
          compset -P '*='
        fi
        if [[ -n $option ]]; then
          _echofield_value "$verb $option"
          offer=$value
        elif [[ $PREFIX == -* ]]; then
          _describe -o option options -- _echofield_options
          return
        elif (( $#verbs )); then
          _describe verb verbs
          return
        else
          offer=$operand
        fi
        case $offer in
          file) _files ;;
          folder) _files -/ ;;
          words*) compadd -- ${=offer#words} ;;
          *) _message 'a value' ;;
        esac
      }

      # Run by the completion system, or sourced by a person.
      if [[ ${funcstack[1]} == _echofield ]]; then _echofield "$@"; else compdef _echofield echofield; fi
      """;

  private ZshCompletion() {}

  static String script(CommandText program) {
    StringBuilder script = new StringBuilder("#compdef echofield\n");
    script.append(Completion.HEADER).append("zsh\n\n");
    script.append("typeset -ga _echofield_options=(").append(options(program)).append(")\n\n");
    script.append(COMMAND_FUNCTION_START);
    program.all().forEach(command -> appendCommand(script, command));
    script.append(Completion.values(program));
    return script.append(SCRIPT_END).toString();
  }

  private static void appendCommand(StringBuilder script, CommandText command) {
    script.append("    '").append(command.path()).append("')\n");
    appendList(
        script,
        "verbs",
        formatEntries(command.subcommands(), CommandText::name, CommandText::summary));
    if (!command.path().isEmpty()) {
      appendList(script, "options", options(command));
    }
    script.append("      operand='").append(Completion.operand(command)).append("' ;;\n");
  }

  private static void appendList(StringBuilder script, String name, String entries) {
    if (!entries.isEmpty()) {
      script.append("      ").append(name).append("=(").append(entries).append(")\n");
    }
  }

  private static String options(CommandText command) {
    StringBuilder all = new StringBuilder();
    for (ArgumentText option : command.options()) {
      all.append(formatEntries(option.names(), name -> name, name -> option.description()));
    }
    return all.toString();
  }

  /** Returns one line for each element: {@code 'add:Adds a task'}. */
  private static <T> String formatEntries(
      List<T> all, Function<T, String> name, Function<T, String> description) {
    StringBuilder text = new StringBuilder();
    for (T one : all) {
      text.append("\n        ");
      String entry = name.apply(one) + ":" + description.apply(one);
      text.append('\'').append(entry.replace("'", "'\\''")).append('\'');
    }
    return text.toString();
  }
}
