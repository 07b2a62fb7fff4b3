package io.echofield.swarmkit.tools.manual;

import java.util.List;
import picocli.CommandLine.Model.ArgSpec;

/**
 * An option or parameter of a command, for the manual page and shell completion.
 *
 * @param names names of an option, the long one last; empty for a parameter
 * @param description its description, in one line
 */
record ArgumentText(List<String> names, ValueText value, String description) {
  static ArgumentText of(List<String> names, ArgSpec argument) {
    return new ArgumentText(
        List.copyOf(names), ValueText.of(argument), String.join(" ", argument.description()));
  }

  /** Returns whether the next word is the option's value. */
  boolean takesValue() {
    return value.kind() != ValueText.Kind.NONE;
  }
}
