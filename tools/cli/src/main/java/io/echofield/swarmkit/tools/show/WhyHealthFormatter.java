package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.HealthExplanation;
import io.echofield.swarmkit.api.node.HealthExplanation.Trouble;
import io.echofield.swarmkit.api.node.ReadingRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Explains why a node is unwell, what its rules do about it, and what helped before. */
public final class WhyHealthFormatter {
  private WhyHealthFormatter() {}

  public static List<String> lines(AnswerFields answer, Colours colours, Instant now) {
    List<String> lines = new ArrayList<>();
    HealthExplanation why = answer.as(HealthExplanation.class);
    List<Trouble> troubles = why.troubles();
    String node = Table.printable(why.node());
    List<String> faults =
        HealthFormatter.faults(why.faults(), troubles.stream().map(Trouble::reading).toList());
    if (troubles.isEmpty() && faults.isEmpty()) {
      String state = why.state();
      lines.addAll(
          Paragraph.lines(
              (state.equals("ok") ? node + " is well. " : node + " is " + state + ". ")
                  + why.week()));
      return lines;
    }
    for (Trouble trouble : troubles) {
      lines.addAll(trouble(trouble, colours, now));
    }
    faults.forEach(fault -> lines.addAll(Paragraph.lines("a check failed: " + fault)));
    lines.addAll(Paragraph.lines(why.week()));
    return Paragraph.fit(lines, colours);
  }

  private static List<String> trouble(Trouble trouble, Colours colours, Instant now) {
    List<String> lines = new ArrayList<>();
    ReadingRow reading = trouble.reading();
    List<HealthExplanation.Watcher> rules = trouble.rules().orElse(List.of());
    String since = TimeText.age(trouble.since().orElse(""), now);
    lines.add(
        colours.bold(HealthFormatter.clause(reading))
            + ", "
            + colours.state(reading.state())
            + (since.equals("-") ? "" : " for " + since)
            + reading.reason().map(reason -> ": " + Table.printable(reason)).orElse(""));
    if (trouble.rules().isPresent() && rules.isEmpty()) {
      lines.add(
          "  no rule covers "
              + Table.printable(reading.name())
              + "; you can add one to remediation.rules");
    }
    for (HealthExplanation.Watcher rule : rules) {
      lines.addAll(Paragraph.below("rule " + rule.rule()));
      lines.addAll(Paragraph.below(rule.text()));
      rule.tried().forEach(line -> lines.addAll(Paragraph.below("before: " + line)));
      rule.often().ifPresent(often -> lines.addAll(Paragraph.below(often)));
    }
    trouble.elsewhere().orElse(List.of()).forEach(line -> lines.addAll(Paragraph.below(line)));
    rules.stream()
        .map(HealthExplanation.Watcher::next)
        .filter(next -> !next.isEmpty())
        .findFirst()
        .ifPresent(next -> lines.addAll(Paragraph.below("next: " + next)));
    return lines;
  }
}
