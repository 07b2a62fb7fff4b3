package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.Texts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Formats the output of the {@code sync} commands. */
public final class SyncFormatter {
  private SyncFormatter() {}

  /** Reports that reconciliation started on every link. */
  public static List<String> formatSyncNow(AnswerFields answer) {
    long links = answer.number("links");
    return links == 0
        ? List.of("This node has no links; write a file to carry: echofield sync export")
        : List.of("Reconciling on " + Plural.of(links, "link") + ": echofield link list");
  }

  /** Lists the files that were written. */
  public static List<String> formatExport(AnswerFields answer) {
    List<String> files = answer.texts("files");
    String size =
        answer.formatCount("entries", "entry") + ", " + Texts.size(answer.number("bytes"));
    String what =
        answer.has("for") && answer.number("entries") == 0
            ? answer.fill(
                "{for} has confirmed all entries; the file only lists what this node has.")
            : size + ", all written to the disk.";
    String name = files.getFirst().substring(files.getFirst().lastIndexOf('/') + 1);
    return new Lines()
        .add(files.toArray(String[]::new))
        .addParagraph(what)
        .add("On the other node: echofield sync import " + ShellWord.of(name))
        .toList();
  }

  /** Lists the files that were checked, and what was imported. */
  public static List<String> formatImport(AnswerFields answer, Colours colours, Instant now) {
    Lines lines = new Lines();
    for (AnswerFields file : answer.docs("files")) {
      if (!file.has("maker")) {
        lines.addFormatted(describeUnusable(file, colours));
        continue;
      }
      String verdict = file.flag("good") ? colours.green("good") : colours.red("damaged");
      String made =
          file.fill(" by {maker}, ")
              + (file.has("new")
                  ? file.fill("{new} new here")
                  : "made " + Table.printable(TimeText.exact(file.text("made"))));
      lines
          .addFormatted(
              verdict + file.fill("  {file}: ") + file.formatCount("entries", "entry") + made)
          .addIf(
              !file.flag("good"),
              file.fill("  At byte {fault_byte} {fault}. ") + describeIntactPart(file),
              file.number("good_bytes") == 0
                  ? "  Copy the file again."
                  : "  Copy the file again and import it again: the import continues there.")
          .addIf(file.has("missing"), file.fill("  It continues in {missing}, which is missing."));
    }
    return lines.fit(colours);
  }

  /** Describes an unusable file among others. */
  private static String describeUnusable(AnswerFields file, Colours colours) {
    String name = file.text("file");
    String fault = file.text("fault");
    String next = file.text("next").isEmpty() ? "" : "; " + file.text("next");
    String word = file.has("missing") ? "missing" : "damaged";
    return (file.flag("refused") ? colours.yellow("skipped") : colours.red(word))
        + "  "
        + Table.printable((fault.contains(name) ? fault : name + ": " + fault) + next);
  }

  private static String describeIntactPart(AnswerFields file) {
    String imported = file.has("new") ? " and were imported." : ".";
    return file.number("good_bytes") == 0
        ? "Nothing before it can be used."
        : file.fill("The {good_bytes} bytes before it are intact") + imported;
  }

  /**
   * Reports that a folder for removable disks was stored.
   *
   * @param start the command that starts the node, if it is not running
   */
  public static List<String> inbox(AnswerFields answer, Optional<String> start) {
    String when = start.isEmpty() ? "from now on." : "while this node runs.";
    String used = answer.flag("new") ? "are used " + when : "were used already.";
    return new Lines()
        .addParagraph(answer.fill("USB drives that are mounted at {folder} ") + used)
        .add(
            start
                .map("Start this node: "::concat)
                .orElse("To see when you can unplug one: echofield sync inbox"))
        .toList();
  }

  /** Reports how the filling of one drive has ended. */
  public static List<String> visit(AnswerFields answer) {
    String result =
        switch (answer.text("state")) {
          case "done" -> "Everything fitted onto the drive.";
          case "full" -> "The drive has all that fits.";
          default -> "The drive was not filled.";
        };
    return new Lines()
        .add(result)
        .addIf(!answer.text("reason").isEmpty(), answer.join("; ", "reason", "next"))
        .toList();
  }

  private static String describeFilled(AnswerFields inbox) {
    if (inbox.text("reason").isEmpty()) {
      return "the drive has everything from this node";
    }
    return inbox.flag("full") ? "the drive has all that fits" : "everything fitted onto the drive";
  }

  /** Lists the folders for removable disks, and whether each disk can be unplugged. */
  public static List<String> inboxes(AnswerFields answer, Colours colours, Instant now) {
    List<AnswerFields> inboxes = answer.docs("links");
    if (inboxes.isEmpty()) {
      return List.of("no folder for USB drives; add one: echofield sync inbox DIR");
    }
    Table table = new Table(colours, "LINK", "STATE", ">SINCE", ">PENDING", "PATH");
    Lines below = new Lines();
    for (AnswerFields inbox : inboxes) {
      String state = inbox.text("state");
      table.row(
          inbox.text("name"),
          state,
          TimeText.age(inbox.text("since"), now),
          inbox.has("owed") ? inbox.number("owed") : "-",
          inbox.text("address"));
      String name = inbox.text("name") + ": ";
      below
          .addIf(state.equals("up"), name + describeFilled(inbox) + "; you can unmount it")
          .addIf(!inbox.text("reason").isEmpty(), name + inbox.join("; ", "reason", "next"));
    }
    below.addIf(
        inboxes.stream().anyMatch(inbox -> inbox.text("state").equals("connecting")),
        "To wait for it: echofield sync inbox --wait");
    return new Lines().addAll(table.lines()).addSection(below.toList()).fit(colours);
  }
}
