package io.echofield.swarmkit.tools.show;

import java.time.Instant;
import java.util.List;

/**
 * Formats the results of {@code doctor}: a table, advice for each problem, and the conclusion in
 * the last line.
 */
public final class DoctorFormatter {
  private DoctorFormatter() {}

  public static List<String> lines(AnswerFields answer, Colours colours, Instant now) {
    List<AnswerFields> exams = answer.docs("exams");
    Table table = new Table(colours, "WHAT", "", "FOUND");
    exams.forEach(exam -> table.row(exam.text("what"), exam.text("verdict"), exam.text("found")));
    Lines lines = new Lines().all(table.lines().subList(1, table.lines().size()));
    for (AnswerFields exam : exams) {
      if (!exam.joined("", "next", "command").isEmpty()) {
        String advice = exam.fill("{what}: ") + exam.shown("next", "see details");
        lines.section(Paragraph.fit(List.of(advice), colours)).labelled("  ", exam.text("command"));
      }
    }
    long fixes = exams.stream().filter(exam -> exam.text("verdict").equals("fix")).count();
    boolean notes = exams.stream().anyMatch(exam -> exam.text("verdict").equals("note"));
    String calm =
        notes ? "No errors, but see the notes." : colours.green("Nothing needs to be done.");
    String end = fixes == 0 ? calm : colours.red(Plural.of(fixes, "problem") + " must be fixed.");
    return lines.section(List.of(end)).list();
  }
}
