package io.echofield.swarmkit.tools.show;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Explains why a node is unwell, what its rules do about it, and what helped before. */
public final class WhyHealthFormatter {
  private WhyHealthFormatter() {}

  public static List<String> lines(AnswerFields answer, Colours colours, Instant now) {
    List<String> lines = new ArrayList<>();
    List<AnswerFields> troubles = answer.docs("troubles");
    String node = Table.printable(answer.text("node"));
    List<String> faults = HealthFormatter.faults(answer, troubles);
    if (troubles.isEmpty() && faults.isEmpty()) {
      String state = answer.text("state");
      lines.addAll(
          Paragraph.lines(
              (state.equals("ok") ? node + " is well. " : node + " is " + state + ". ")
                  + answer.text("week")));
      return lines;
    }
    for (AnswerFields trouble : troubles) {
      lines.addAll(trouble(trouble, colours, now));
    }
    faults.forEach(fault -> lines.addAll(Paragraph.lines("a check failed: " + fault)));
    lines.addAll(Paragraph.lines(answer.text("week")));
    return Paragraph.fit(lines, colours);
  }

  private static List<String> trouble(AnswerFields trouble, Colours colours, Instant now) {
    List<String> lines = new ArrayList<>();
    String since = TimeText.age(trouble.text("since"), now);
    lines.add(
        colours.bold(HealthFormatter.clause(trouble))
            + ", "
            + colours.state(trouble.text("state"))
            + (since.equals("-") ? "" : " for " + since)
            + (trouble.has("reason") ? ": " + Table.printable(trouble.text("reason")) : ""));
    if (trouble.has("rules") && trouble.docs("rules").isEmpty()) {
      lines.add(trouble.fill("  no rule covers {name}; you can add one to remediation.rules"));
    }
    for (AnswerFields rule : trouble.docs("rules")) {
      lines.addAll(Paragraph.below("rule " + rule.text("rule")));
      lines.addAll(Paragraph.below(rule.text("text")));
      rule.texts("tried").forEach(line -> lines.addAll(Paragraph.below("before: " + line)));
      if (rule.has("often")) {
        lines.addAll(Paragraph.below(rule.text("often")));
      }
    }
    trouble.texts("elsewhere").forEach(line -> lines.addAll(Paragraph.below(line)));
    trouble.docs("rules").stream()
        .map(rule -> rule.text("next"))
        .filter(next -> !next.isEmpty())
        .findFirst()
        .ifPresent(next -> lines.addAll(Paragraph.below("next: " + next)));
    return lines;
  }
}
