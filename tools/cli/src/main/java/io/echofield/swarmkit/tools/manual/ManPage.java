package io.echofield.swarmkit.tools.manual;

import static java.util.regex.Matcher.quoteReplacement;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.show.ResourceText;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the manual page in roff: the template {@code echofield.1} beside this class, filled with
 * the program's options and commands.
 */
public final class ManPage {
  private static final String TEMPLATE = "echofield.1";

  /** Separates an example from its comment. */
  private static final String GAP = " {2,}";

  private static final Pattern BRACKETS = Pattern.compile("\\[[^]]*]");

  private ManPage() {}

  /** Returns the page. It depends only on the version and the commands. */
  public static String text(CommandText program, String version) {
    return ResourceText.of(ManPage.class, TEMPLATE)
        .replace("@VERSION@", escape(version))
        .replace("@OPTIONS@\n", arguments(program.options()))
        .replace("@COMMANDS@\n", commands(program));
  }

  private static String commands(CommandText program) {
    return program
        .all()
        .filter(command -> command.subcommands().isEmpty())
        .map(ManPage::command)
        .collect(Collectors.joining());
  }

  private static String command(CommandText command) {
    StringBuilder text = new StringBuilder();
    text.append(".SS ").append(escape(command.path())).append('\n');
    text.append(keepBracketsTogether(bold(command.synopsis()))).append("\n.PP\n");
    text.append(line(String.join(" ", command.description())));
    text.append(arguments(command.operands())).append(arguments(command.options()));
    if (!command.note().isEmpty()) {
      text.append(".PP\n").append(line(command.note()));
    }
    if (!command.examples().isEmpty()) {
      text.append(".PP\nExamples:\n.IP\n");
      text.append(
          command.examples().stream().map(ManPage::example).collect(Collectors.joining(".br\n")));
    }
    return text.toString();
  }

  private static String arguments(List<ArgumentText> arguments) {
    StringBuilder text = new StringBuilder();
    for (ArgumentText argument : arguments) {
      text.append(".TP\n").append(tag(argument)).append('\n').append(line(argument.description()));
    }
    return text.toString();
  }

  /**
   * Returns the heading of an argument, such as {@code -o, --output table|json|jsonl}, or {@code
   * --broker[=HOST:PORT]} for an optional value.
   */
  private static String tag(ArgumentText argument) {
    String names = argument.names().stream().map(ManPage::bold).collect(Collectors.joining(", "));
    String label = argument.value().label();
    if (names.isEmpty() || label.isEmpty()) {
      return names + italic(label);
    }
    return argument.takesValue() ? names + " " + italic(label) : names + "[=" + italic(label) + "]";
  }

  /** Writes the comment after a {@code #}, so that the whole line can be pasted into a shell. */
  private static String example(String example) {
    String[] parts = example.split(GAP, 2);
    return bold(parts[0]) + (parts.length == 1 ? "" : " # " + escape(parts[1])) + "\n";
  }

  private static String bold(String text) {
    return "\\fB" + escape(text) + "\\fR";
  }

  /** Keeps the words inside each pair of brackets on one line. */
  private static String keepBracketsTogether(String synopsis) {
    return BRACKETS
        .matcher(synopsis)
        .replaceAll(m -> quoteReplacement(m.group().replace(" ", "\\ ")));
  }

  private static String italic(String text) {
    return text.isEmpty() ? "" : "\\fI" + escape(text) + "\\fR";
  }

  private static String line(String text) {
    return escape(text) + "\n";
  }

  /**
   * Escapes text so that roff prints it unchanged. A dot or quote at the beginning would be a
   * command, and roff would replace some characters by typographic ones that a shell does not
   * understand.
   */
  static String escape(String text) {
    StringBuilder escaped = new StringBuilder();
    if (text.startsWith(".") || text.startsWith("'")) {
      escaped.append("\\&");
    }
    text.codePoints().forEach(character -> escaped.append(escape(character)));
    return escaped.toString();
  }

  private static String escape(int character) {
    return switch (character) {
      case '\\' -> "\\(rs";
      case '-' -> "\\-";
      case '\'' -> "\\(aq";
      case '`' -> "\\(ga";
      case '^' -> "\\(ha";
      case '~' -> "\\(ti";
      default ->
          character < 128 ? Character.toString(character) : Texts.format("\\[u%04X]", character);
    };
  }
}
