package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.HealthExplanation;
import io.echofield.swarmkit.api.node.HealthExplanation.Trouble;
import io.echofield.swarmkit.api.node.ReadingRow;
import java.time.Instant;
import java.util.List;

/** Explains why a node is unhealthy, what its rules do about it, and what helped before. */
public final class WhyHealthFormatter {
  private WhyHealthFormatter() {}

  public static List<String> lines(AnswerFields answer, Colours colours, Instant now) {
    HealthExplanation why = answer.as(HealthExplanation.class);
    List<Trouble> troubles = why.troubles();
    List<String> faults =
        HealthFormatter.faults(why.faults(), troubles.stream().map(Trouble::reading).toList());
    if (troubles.isEmpty() && faults.isEmpty()) {
      String state = why.state().equals("ok") ? "well" : why.state();
      return Paragraph.lines(why.node() + " is " + state + ". " + why.week());
    }
    Lines lines = new Lines();
    troubles.forEach(trouble -> lines.addAll(trouble(trouble, colours, now)));
    faults.forEach(fault -> lines.addParagraph("a check failed: " + fault));
    return lines.addParagraph(why.week()).fit(colours);
  }

  private static List<String> trouble(Trouble trouble, Colours colours, Instant now) {
    Lines lines = new Lines();
    ReadingRow reading = trouble.reading();
    List<HealthExplanation.Watcher> rules = trouble.rules().orElse(List.of());
    String since = TimeText.age(trouble.since().orElse(""), now);
    lines.addFormatted(
        colours.bold(HealthFormatter.describe(reading))
            + ", "
            + colours.state(reading.state())
            + (since.equals("-") ? "" : " for " + since)
            + reading.reason().map(reason -> ": " + Table.printable(reason)).orElse(""));
    if (trouble.rules().isPresent() && rules.isEmpty()) {
      lines.add("  no rule covers " + reading.name() + "; you can add one to remediation.rules");
    }
    for (HealthExplanation.Watcher rule : rules) {
      lines.addIndented("rule " + rule.rule()).addIndented(rule.text());
      rule.tried().forEach(line -> lines.addIndented("before: " + line));
      rule.often().ifPresent(lines::addIndented);
    }
    trouble.elsewhere().orElse(List.of()).forEach(lines::addIndented);
    rules.stream()
        .map(HealthExplanation.Watcher::next)
        .filter(next -> !next.isEmpty())
        .findFirst()
        .ifPresent(next -> lines.addIndented("next: " + next));
    return lines.toList();
  }
}
