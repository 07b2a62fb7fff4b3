package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.core.text.Texts;
import java.util.List;

/** Formats the results of checking, saving, repairing and compacting a ledger. */
public final class LedgerFormatter {
  private LedgerFormatter() {}

  /** Shows the result of a check. */
  public static List<String> formatVerification(AnswerFields answer, Colours colours) {
    Lines lines = new Lines();
    answer
        .docs("faults")
        .forEach(
            fault -> lines.addFormatted(colours.red("fault") + fault.fill("  {place}: {what}")));
    long more = answer.number("fault_count") - answer.docs("faults").size();
    boolean compared = answer.flag("compared");
    return lines
        .addIf(more > 0, "and " + more + " more")
        .add(
            compared
                ? content(answer)
                : "The ledger has damaged files, so its content was not checked.")
        .addIf(
            compared && answer.number("missing") > 0,
            answer.number("missing")
                + " entries are known to be missing: peers send those they have, or"
                + " echofield ledger repair --snapshot FILE restores them.")
        .addFormatted(
            answer.flag("good")
                ? colours.green("The ledger is intact.")
                : colours.red(answer.fill("{fault_count} faults."))
                    + " next: echofield ledger repair")
        .addAll(
            answer.texts("archive_faults").stream()
                .map(fault -> colours.red("fault") + "  " + fault)
                .toList())
        .addIf(
            answer.has("archive_faults"),
            "The archive is damaged. next: restore these files from a backup")
        .toList();
  }

  private static String content(AnswerFields answer) {
    return "%s in %s, %s, %s, %s."
        .formatted(
            answer.formatCount("entries", "entry"),
            answer.formatCount("logs", "log"),
            answer.formatCount("tasks", "task"),
            answer.formatCount("batches", "batch"),
            answer.formatCount("runs", "run"));
  }

  /** Shows a snapshot that was written. */
  public static List<String> snapshot(AnswerFields answer) {
    String entries = answer.formatCount("entries", "entry");
    return List.of(answer.fill("{file}: ") + entries + ", " + Texts.size(answer.number("bytes")));
  }

  /** Shows what a repair did, and the check after it. */
  public static List<String> formatRepair(AnswerFields answer, Colours colours) {
    Lines lines = new Lines().addIf(answer.texts("done").isEmpty(), "There was nothing to repair.");
    answer.texts("done").forEach(done -> lines.add("- " + done));
    return lines.addAll(formatVerification(answer.doc("after"), colours)).toList();
  }

  /** Shows the size before and after compaction. */
  public static List<String> formatCompaction(AnswerFields answer) {
    return List.of(
        "%s before, %s now"
            .formatted(
                Texts.size(answer.number("bytes_before")),
                Texts.size(answer.number("bytes_after"))));
  }
}
