package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.task.ActionList;
import java.util.List;

/** Formats the list of actions that a node can run. */
public final class ActionFormatter {
  private ActionFormatter() {}

  /** Returns a paragraph for each action, with a command to copy. */
  public static List<String> lines(ActionList answer, Colours colours) {
    String title = answer.node() + " can run these actions" + mode(answer) + ":";
    Lines lines = new Lines().addAll(new Lines().add(title).fit(colours));
    for (ActionList.ActionRow action : answer.actions()) {
      String help = action.help();
      String heading =
          colours.bold(action.action())
              + Table.printable(help.isEmpty() ? "" : ": " + help)
              + (action.order() ? "; an order" : "")
              + (action.operators() ? "; for operators only" : "");
      Lines description = new Lines().addFormatted(heading);
      action.parameters().forEach(parameter -> description.add("  " + parameter(parameter)));
      // The example is never wrapped, because users copy it.
      lines.addSection(description.fit(colours)).add("  " + action.example());
    }
    String more = "For the full list, run echofield task actions on " + answer.node() + ".";
    return lines.addIf(!answer.complete(), "", more).toList();
  }

  /** Returns a note if the node's mode keeps it from running actions immediately. */
  private static String mode(ActionList answer) {
    return switch (answer.remediation().orElse("")) {
      case "off" -> "; its remediation.mode is off, so nothing runs";
      case "dry-run" ->
          "; its remediation.mode is dry-run, so repairs only report what they would do"
              + ", but orders and repairs with consent run";
      case "approve" -> "; actions that change something wait for echofield task approve";
      default -> "";
    };
  }

  private static String parameter(ActionList.ParameterRow parameter) {
    String qualifier =
        parameter.needed()
            ? ", required"
            : parameter
                .default_()
                .filter(text -> !text.isEmpty())
                .map(", default "::concat)
                .orElse("");
    String help = parameter.help().isEmpty() ? "" : ": " + parameter.help();
    return parameter.name() + "  " + parameter.allowed() + qualifier + help;
  }
}
