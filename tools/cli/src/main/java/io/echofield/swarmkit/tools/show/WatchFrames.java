package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.task.TaskCounts;
import io.echofield.swarmkit.api.task.TaskList;
import io.echofield.swarmkit.api.task.TaskRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Formats the frames of {@code watch}: the headline, then the details of a view, then the keys.
 *
 * <p>No frame exceeds the terminal. Machines without a problem are omitted first.
 */
public final class WatchFrames {
  /** Narrower terminals get shorter texts. */
  private static final int NARROW_COLUMNS = 60;

  private static final int ROLL_LINES_MAX = 3;

  /** Width of a task's first parameter. */
  private static final int TEXT_COLUMNS = 20;

  /** Terminals up to this height show problems but no characters for the machines. */
  private static final int LOW_LINES = 7;

  /** The view below the headline. */
  public enum View {
    FLEET('f', "fleet"),
    HEALTH('h', "health"),
    TASKS('t', "tasks"),
    LINKS('l', "links");

    private final char key;
    private final String word;

    View(char key, String word) {
      this.key = key;
      this.word = word;
    }

    /**
     * Returns the view that a key selects. The key of the current view returns to {@link #FLEET};
     * an unknown key changes nothing.
     */
    public View after(int typed) {
      for (View view : values()) {
        if (view.key == typed) {
          return view == this ? FLEET : view;
        }
      }
      return this;
    }
  }

  private final Colours colours;

  public WatchFrames(Colours colours) {
    this.colours = colours;
  }

  /**
   * Returns the lines of a frame.
   *
   * @param tasks the answer of {@code task.list}; used by its own view only
   * @param trouble why the agent does not answer; empty if it does
   */
  public List<String> lines(
      View view,
      AnswerFields overview,
      AnswerFields tasks,
      String trouble,
      ScreenSize size,
      Instant now) {
    int columns = size.textColumns();
    List<String> lines = new ArrayList<>();
    lines.add(trouble.isEmpty() ? verdict(overview, columns, now) : lost(trouble, columns));
    if (view == View.FLEET && size.lines() > LOW_LINES) {
      lines.addAll(StateSymbols.roll(overview.docs("nodes"), colours, columns, ROLL_LINES_MAX));
    }
    if (size.lines() > LOW_LINES) {
      lines.add("");
    }
    // Reserve a line for the keys and one for the cursor.
    int room = Math.max(0, size.lines() - 2 - lines.size());
    List<String> body =
        switch (view) {
          case FLEET -> problems(overview.docs("problems"), columns, room, now);
          case HEALTH -> health(overview.docs("nodes"), columns, room, now);
          case TASKS -> tasks(tasks.as(TaskList.class).tasks(), columns, room, now);
          case LINKS -> links(overview.docs("links"), columns, room, now);
        };
    lines.addAll(body.subList(0, Math.min(room, body.size())));
    lines.add(keys(view, overview, columns));
    return lines;
  }

  private String lost(String trouble, int columns) {
    return colours.red(Columns.cutAtEnd(Table.printable(trouble), columns));
  }

  /** Returns the headline, followed by swarm, node and time if they fit. */
  private String verdict(AnswerFields overview, int columns, Instant now) {
    boolean narrow = columns < NARROW_COLUMNS;
    AnswerFields headline = overview.doc("headline");
    String form = narrow && headline.has("short_text") ? "short_" : "";
    String needs = Table.printable(headline.text(form + "needs"));
    String text = Table.printable(headline.text(form + "text"));
    String start = needs + (needs.isEmpty() ? "" : " ");
    String rest = Columns.cutAtEnd(text, columns - Columns.of(start));
    String title =
        overview.text("title").isEmpty() ? overview.text("swarm") : overview.text("title");
    String clock = TimeText.second(now);
    String end =
        narrow ? clock : Table.printable(title + " by " + overview.text("node")) + " " + clock;
    int gap = columns - Columns.of(start + rest + end);
    return FleetLines.urgent(overview, Columns.cutAtEnd(start, columns), colours)
        + rest
        + (gap < 1 ? "" : " ".repeat(gap) + end);
  }

  private List<String> problems(List<AnswerFields> problems, int columns, int room, Instant now) {
    boolean narrow = columns < NARROW_COLUMNS;
    List<AnswerFields> shown = new ArrayList<>(problems);
    List<String> lines = new ArrayList<>();
    long heal = problems.stream().filter(problem -> problem.flag("by_itself")).count();
    boolean counted = heal > 1 && (narrow || problems.size() > room);
    if (counted) {
      shown.removeIf(problem -> problem.flag("by_itself"));
    }
    int most = room - (counted ? 1 : 0);
    int whole = shown.size() <= most ? shown.size() : Math.max(0, most - 1);
    for (AnswerFields problem : shown.subList(0, whole)) {
      String start =
          narrow
              ? StateSymbols.painted(problem.text("state"), colours) + " "
              : FleetLines.start(problem, colours, now);
      String what = Table.printable((problem.has("known") ? "Known: " : "") + problem.text("what"));
      lines.add(start + Columns.cutAtEnd(what, columns - Colours.width(start)));
    }
    if (whole < shown.size()) {
      lines.add("+ " + (shown.size() - whole) + " more");
    }
    if (counted) {
      lines.add(Columns.cutAtEnd("> " + heal + " need nobody.", columns));
    }
    return lines;
  }

  /** Lists machines with a problem first, and the others as far as they fit. */
  private List<String> health(List<AnswerFields> nodes, int columns, int room, Instant now) {
    FrameTable table =
        new FrameTable()
            .column("NODE")
            .column("STATE")
            .column("SINCE", false, 4)
            .column("HEARD", true, 3)
            .column("SCORE", true, 1)
            .column("LINK", false, 2)
            .sentence("REASON");
    List<AnswerFields> sorted =
        nodes.stream().sorted(Comparator.comparing(FleetLines::isWell)).toList();
    List<AnswerFields> shown = fitting(sorted, room);
    for (AnswerFields node : shown) {
      table.row(
          node.text("node"),
          node.text("state"),
          TimeText.clock(node.text("since"), now),
          Lists.heard(node),
          Lists.isGone(node) ? "-" : Lists.orDash(node, "score"),
          Lists.orDash(node, "link"),
          FleetLines.isWell(node) ? "" : node.text("reason"));
    }
    List<String> lines = table.lines(colours, columns);
    List<AnswerFields> left = sorted.subList(shown.size(), sorted.size());
    if (!left.isEmpty()) {
      lines.add(
          "+ " + left.size() + (left.stream().allMatch(FleetLines::isWell) ? " ok" : " more"));
    }
    return lines;
  }

  /** Reserves a line for the heading and one for the number of omitted rows. */
  private static List<AnswerFields> fitting(List<AnswerFields> rows, int room) {
    return rows.size() < room ? rows : rows.subList(0, Math.max(0, room - 2));
  }

  private List<String> tasks(List<TaskRow> rows, int columns, int room, Instant now) {
    // Agents of earlier versions hide nothing.
    List<TaskRow> tasks = rows.stream().filter(row -> !TaskFormatter.isInternal(row)).toList();
    if (tasks.isEmpty()) {
      return List.of("no tasks");
    }
    FrameTable table =
        new FrameTable()
            .column("ID", false, 3)
            .column("ACTION")
            .column("TEXT", false, 1)
            .column("STATUS")
            .column("NODE", false, 5)
            .column("AGE", true, 2)
            .sentence("REMARK");
    tasks.stream()
        .limit(Math.max(1, room - 1))
        .forEach(
            task ->
                table.row(
                    Lists.shortId(task.id()),
                    task.action(),
                    TaskFormatter.parameter(task, TEXT_COLUMNS),
                    TaskFormatter.status(task),
                    TaskFormatter.where(task),
                    TimeText.age(task.created(), now),
                    TimeText.inSentence(task.why().isEmpty() ? task.reason() : task.why())));
    return table.lines(colours, columns);
  }

  private List<String> links(List<AnswerFields> links, int columns, int room, Instant now) {
    if (links.isEmpty()) {
      return List.of("no links");
    }
    FrameTable table =
        new FrameTable()
            .column("LINK")
            .column("STATE")
            .column("SINCE", false, 3)
            .column("PENDING", true, 4)
            .column("PEERS", true, 2)
            .sentence("REASON");
    links.stream()
        .sorted(Comparator.comparing((AnswerFields link) -> link.text("state").equals("up")))
        .limit(Math.max(1, room - 1))
        .forEach(link -> table.row(FleetLines.cells(link, now)));
    return table.lines(colours, columns);
  }

  private static String keys(View view, AnswerFields overview, int columns) {
    boolean narrow = columns < NARROW_COLUMNS;
    StringBuilder keys = new StringBuilder();
    for (View other : View.values()) {
      if (other != view) {
        keys.append(other.key).append(narrow ? " " : " " + other.word + "  ");
      }
    }
    keys.append(narrow ? "q" : "q quit");
    TaskCounts tasks = overview.doc("tasks").as(TaskCounts.class);
    long under = tasks.underWay().orElse(tasks.claimed() + tasks.running());
    String counts =
        under + " under way" + (narrow ? " " : ", ") + overview.number("owed") + " pending";
    int gap = columns - keys.length() - counts.length();
    return Columns.cutAtEnd(keys.toString(), columns) + (gap < 1 ? "" : " ".repeat(gap) + counts);
  }
}
