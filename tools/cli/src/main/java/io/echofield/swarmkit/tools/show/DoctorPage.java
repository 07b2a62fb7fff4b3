package io.echofield.swarmkit.tools.show;

import java.time.Instant;
import java.util.List;

/**
 * Formats the results of {@code doctor}: a table, advice for each fault, and the conclusion in the
 * last line.
 */
public final class DoctorPage {
  private DoctorPage() {}

  public static List<String> lines(Doc answer, Paint paint, Instant now) {
    List<Doc> exams = answer.docs("exams");
    Table table = new Table(paint, "WHAT", "", "FOUND");
    exams.forEach(exam -> table.row(exam.text("what"), exam.text("verdict"), exam.text("found")));
    Lines lines = new Lines().all(table.lines().subList(1, table.lines().size()));
    for (Doc exam : exams) {
      if (!exam.joined("", "next", "command").isEmpty()) {
        String advice = exam.fill("{what}: ") + exam.shown("next", "see more");
        lines.section(Paragraph.fit(List.of(advice), paint)).labelled("  ", exam.text("command"));
      }
    }
    long fixes = exams.stream().filter(exam -> exam.text("verdict").equals("fix")).count();
    String end =
        fixes == 0
            ? paint.green("Nothing needs to be done.")
            : paint.red(Counted.of(fixes, "thing") + " must be done.");
    return lines.section(List.of(end)).list();
  }
}
