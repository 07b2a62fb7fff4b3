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
    List<AnswerFields> diagnoses = answer.docs("exams");
    Table table = new Table(colours, "WHAT", "", "FOUND");
    diagnoses.forEach(diagnosis ->
        table.row(diagnosis.text("what"), diagnosis.text("verdict"), diagnosis.text("found")));
    Lines lines = new Lines().addAll(table.lines().subList(1, table.lines().size()));
    for (AnswerFields diagnosis : diagnoses) {
      if (!diagnosis.join("", "next", "command").isEmpty()) {
        String advice = diagnosis.fill("{what}: ") + diagnosis.printableOr("next", "see details");
        lines
            .addSection(Paragraph.fit(List.of(advice), colours))
            .addLabelled("  ", diagnosis.text("command"));
      }
    }
    long fixes =
        diagnoses.stream().filter(diagnosis -> diagnosis.text("verdict").equals("fix")).count();
    boolean notes =
        diagnoses.stream().anyMatch(diagnosis -> diagnosis.text("verdict").equals("note"));
    String successLine =
        notes ? "No errors, but see the notes." : colours.green("Nothing needs to be done.");
    String end =
        fixes == 0 ? successLine : colours.red(Plural.of(fixes, "problem") + " must be fixed.");
    return lines.addSection(List.of(end)).toList();
  }
}
