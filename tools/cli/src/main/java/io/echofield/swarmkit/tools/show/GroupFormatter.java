package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.api.task.TaskShow.Machine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Formats the tasks of several machines. */
public final class GroupFormatter {
  /**
   * Width of the duration column. Fixed to fit {@code 119 min}, so that lines printed one by one
   * align.
   */
  private static final int TIME_COLUMNS = 7;

  private static final int STATUS_COLUMNS = "waiting".length();
  private static final int TEXT_COLUMNS_MIN = 24;

  private GroupFormatter() {}

  /** Shows a group: what was ordered, each machine, and the summary. */
  public static List<String> show(TaskShow group, Colours colours, Instant now) {
    TaskRow task = group.row();
    String order = (task.action() + " " + TaskFormatter.parameter(task, TEXT_COLUMNS_MIN)).strip();
    String batch =
        task.roll().flatMap(TaskRow.Roll::batch).map(size -> ", " + size + " at a time").orElse("");
    String added =
        ", added by "
            + Table.printable(task.creator())
            + (task.isAgeUnknown() ? "" : " " + TimeText.age(task.created(), now) + " ago");
    String title = colours.bold(Table.printable(order)) + " for " + task.target() + batch + added;
    List<String> lines = new ArrayList<>(Paragraph.fit(List.of(title), colours));
    lines.addAll(machines(group, group.allMachines(), true, colours));
    lines.addAll(summary(group, false, colours));
    return lines;
  }

  /**
   * Returns a line for each given machine of a group, wrapping long text with an indent.
   *
   * @param withIds whether to show the ID of each task
   */
  public static List<String> machines(
      TaskShow group, List<Machine> machines, boolean withIds, Colours colours) {
    int width =
        group.allMachines().stream()
            .mapToInt(one -> Columns.of(Table.printable(one.node())))
            .max()
            .orElse(0);
    List<String> lines = new ArrayList<>();
    for (Machine one : machines) {
      String status = (one.isCancelling() ? ReportedStatus.CANCELLING : one.status()).word();
      String time = one.seconds().map(TimeText::seconds).orElse("");
      String name = Table.printable(one.node());
      String id = one.id().map(Lists::shortId).orElse(spaces(Lists.ID_DIGITS));
      String start =
          name
              + spaces(width - Columns.of(name) + 3)
              + (withIds ? id + "   " : "")
              + colours.state(status)
              + spaces(Math.max(1, STATUS_COLUMNS - status.length() + TIME_COLUMNS - time.length()))
              + time
              + "   ";
      String text = Table.printable(one.text());
      String indent =
          spaces(Math.max(2, Math.min(Colours.width(start), colours.columns() - TEXT_COLUMNS_MIN)));
      boolean fits = Colours.width(start) + Columns.of(text) <= colours.columns();
      lines.addAll(
          fits
              ? List.of((start + text).stripTrailing())
              : Paragraph.wrap(start, indent, text, colours.columns()));
    }
    return lines;
  }

  private static String spaces(int count) {
    return " ".repeat(Math.max(0, count));
  }

  /**
   * Returns the counts and the next step.
   *
   * @param withShowHint whether to add the command that shows the group again, unless it is done
   */
  public static List<String> summary(TaskShow group, boolean withShowHint, Colours colours) {
    TaskRow task = group.row();
    boolean again = withShowHint && task.status() != ReportedStatus.DONE;
    return new Lines()
        .add(task.why() + (again ? " Later: echofield task show " + Lists.shortId(task.id()) : ""))
        .addIf(
            group.archived().orElse(false), "This is from the archive: the swarm has forgotten it.")
        .addLabelled("Next: ", group.task().next().orElse(""))
        .fit(colours);
  }
}
