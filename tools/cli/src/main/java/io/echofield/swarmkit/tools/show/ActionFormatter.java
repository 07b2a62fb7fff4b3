package io.echofield.swarmkit.tools.show;

import java.util.ArrayList;
import java.util.List;

/** Formats the list of actions that a node can run. */
public final class ActionFormatter {
  private ActionFormatter() {}

  /** Returns a paragraph for each action, with a command to copy. */
  public static List<String> lines(AnswerFields answer, Colours colours) {
    String node = Table.printable(answer.text("node"));
    List<String> lines = new ArrayList<>();
    lines.addAll(Paragraph.fit(List.of(node + " can do this" + mode(answer) + ":"), colours));
    for (AnswerFields action : answer.docs("actions")) {
      String help = action.text("help");
      String name = colours.bold(action.text("action"));
      List<String> about = new ArrayList<>();
      about.add("");
      about.add(
          name
              + Table.printable(help.isEmpty() ? "" : ": " + help)
              + (action.flag("order") ? "; an order" : "")
              + (action.flag("operators") ? "; for operators only" : ""));
      for (AnswerFields parameter : action.docs("parameters")) {
        about.add("  " + Table.printable(parameter(parameter)));
      }
      lines.addAll(Paragraph.fit(about, colours));
      // Never wrapped, because users copy it.
      lines.add("  " + Table.printable(action.text("example")));
    }
    if (!answer.flag("complete")) {
      lines.add("");
      lines.add("There are more: type echofield task actions on " + node + ".");
    }
    return lines;
  }

  /** Returns a note if the node's mode keeps it from running actions immediately. */
  private static String mode(AnswerFields answer) {
    return switch (answer.text("remediation")) {
      case "off" -> "; its remediation.mode is off, so nothing runs";
      case "dry-run" ->
          "; its remediation.mode is dry-run, so repairs only report what they would do"
              + ", but orders and repairs with consent run";
      case "approve" -> "; actions that change something wait for echofield task approve";
      default -> "";
    };
  }

  private static String parameter(AnswerFields parameter) {
    String usual =
        parameter.flag("needed")
            ? ", needed"
            : parameter.text("default").isEmpty() ? "" : ", default " + parameter.text("default");
    String help = parameter.text("help").isEmpty() ? "" : ": " + parameter.text("help");
    return parameter.text("name") + "  " + parameter.text("allowed") + usual + help;
  }
}
