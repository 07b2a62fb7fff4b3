package io.echofield.swarmkit.tools.show;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats the responses of other machines to a pause or resume. */
public final class PauseFormatter {
  private PauseFormatter() {}

  /**
   * Returns one line per distinct response, with its machines. {@code appliedText} is the text for
   * machines that applied the change.
   */
  public static List<String> machines(AnswerFields answer, String appliedText, Colours colours) {
    Map<String, List<String>> byAnswer = new LinkedHashMap<>();
    for (AnswerFields machine : answer.docs("machines")) {
      String words =
          switch (machine.text("state")) {
            case "applied" -> appliedText;
            case "away" -> "away; applies when it returns";
            case "sent" -> "no answer yet; see: echofield status";
            default -> "refused: " + machine.text("detail");
          };
      byAnswer.computeIfAbsent(words, any -> new ArrayList<>()).add(machine.text("node"));
    }
    Lines lines = new Lines();
    byAnswer.forEach((words, names) -> lines.add(String.join(", ", names) + ": " + words));
    return lines.fit(colours);
  }
}
