package io.echofield.swarmkit.tools.show;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Formats the tasks of several machines. */
public final class GroupFormatter {
  /** As wide as {@code 119 min}, so that lines printed one by one are aligned. */
  private static final int TIME_COLUMNS = 7;

  private static final int STATUS_COLUMNS = "waiting".length();
  private static final int TEXT_COLUMNS_MIN = 24;

  private GroupFormatter() {}

  /** Whether an answer of {@code task.show} is about a group. */
  public static boolean isGroup(AnswerFields answer) {
    return answer.has("machines");
  }

  /** Shows a group: what was ordered, each machine, and the summary. */
  public static List<String> show(AnswerFields answer, Colours colours, Instant now) {
    AnswerFields task = answer.doc("task");
    String order =
        (task.text("action") + " " + TaskFormatter.parameter(task, TEXT_COLUMNS_MIN)).strip();
    String batch = task.has("batch") ? ", " + task.number("batch") + " at a time" : "";
    List<String> lines =
        new ArrayList<>(
            Paragraph.fit(
                List.of(
                    colours.bold(Table.printable(order))
                        + " for "
                        + task.text("target")
                        + batch
                        + ", added by "
                        + task.shown("creator", "")
                        + " "
                        + TimeText.age(task.text("created"), now)
                        + " ago"),
                colours));
    lines.addAll(machines(answer, answer.docs("machines"), true, colours));
    lines.addAll(summary(answer, false, colours));
    return lines;
  }

  /**
   * Returns a line for each of some machines of a group; a long text continues below itself.
   *
   * @param withIds whether to show the ID of each task
   */
  public static List<String> machines(
      AnswerFields answer, List<AnswerFields> some, boolean withIds, Colours colours) {
    int width =
        answer.docs("machines").stream()
            .mapToInt(one -> Columns.of(one.shown("node", "")))
            .max()
            .orElse(0);
    List<String> lines = new ArrayList<>();
    for (AnswerFields one : some) {
      String status = one.flag("cancelling") ? "cancelling" : one.shown("status", "");
      String time = one.has("seconds") ? TimeText.seconds(one.number("seconds")) : "";
      String name = one.shown("node", "");
      String start =
          name
              + blanks(width - Columns.of(name) + 3)
              + (withIds
                  ? (one.has("id") ? Lists.shortId(one.text("id")) : blanks(Lists.ID_DIGITS))
                      + "   "
                  : "")
              + colours.state(status)
              + blanks(STATUS_COLUMNS - status.length() + TIME_COLUMNS - time.length())
              + time
              + "   ";
      String text = one.shown("text", "");
      String indent =
          blanks(Math.max(2, Math.min(Colours.width(start), colours.columns() - TEXT_COLUMNS_MIN)));
      boolean fits = Colours.width(start) + Columns.of(text) <= colours.columns();
      lines.addAll(
          fits
              ? List.of((start + text).stripTrailing())
              : Paragraph.broken(start, indent, text, colours.columns()));
    }
    return lines;
  }

  private static String blanks(int count) {
    return " ".repeat(Math.max(0, count));
  }

  /**
   * Returns the counts and the next step.
   *
   * @param later whether to say how to look at the group again, unless all is done
   */
  public static List<String> summary(AnswerFields answer, boolean later, Colours colours) {
    AnswerFields task = answer.doc("task");
    boolean again = later && !task.text("status").equals("done");
    return new Lines()
        .add(
            task.text("why")
                + (again ? " Later: echofield task show " + Lists.shortId(task.text("id")) : ""))
        .addIf(answer.flag("archived"), "This is from the archive: the swarm has forgotten it.")
        .labelled("Next: ", task.text("next"))
        .fit(colours);
  }
}
