package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.problem.ProblemRow;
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
  /** Terminal width below which shorter texts are used. */
  private static final int NARROW_COLUMNS = 60;

  private static final int SYMBOL_LINES_MAX = 3;

  /** Width of a task's first parameter. */
  private static final int TEXT_COLUMNS = 20;

  /** Terminal height up to which the row of machine symbols is omitted. */
  private static final int SHORT_SCREEN_LINES = 7;

  private final Colours colours;

  public WatchFrames(Colours colours) {
    this.colours = colours;
  }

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
    public View afterKey(int typed) {
      for (View view : values()) {
        if (view.key == typed) {
          return view == this ? FLEET : view;
        }
      }
      return this;
    }
  }

  /**
   * Returns the lines of a frame.
   *
   * @param tasks the answer of {@code task.list}; used only by the tasks view
   * @param connectionWarning why the agent does not answer; empty if it does
   */
  public List<String> lines(
      View view,
      AnswerFields answer,
      AnswerFields tasks,
      String connectionWarning,
      ScreenSize size,
      Instant now) {
    Overview overview = answer.as(Overview.class);
    String title = answer.as(Overview.Configured.class).title().orElse("");
    int columns = size.textColumns();
    List<String> lines = new ArrayList<>();
    lines.add(
        connectionWarning.isEmpty()
            ? headline(overview, title, columns, now)
            : warningLine(connectionWarning, columns));
    if (view == View.FLEET && size.lines() > SHORT_SCREEN_LINES) {
      lines.addAll(StateSymbols.fleetSymbols(overview.nodes(), colours, columns, SYMBOL_LINES_MAX));
    }
    if (size.lines() > SHORT_SCREEN_LINES) {
      lines.add("");
    }
    // Reserve a line for the keys and one for the cursor.
    int linesLeft = Math.max(0, size.lines() - 2 - lines.size());
    List<String> body =
        switch (view) {
          case FLEET -> problems(overview.problems(), columns, linesLeft, now);
          case HEALTH -> health(overview.nodes(), columns, linesLeft, now);
          case TASKS -> tasks(tasks.as(TaskList.class).tasks(), columns, linesLeft, now);
          case LINKS -> links(overview.links(), columns, linesLeft, now);
        };
    lines.addAll(body.subList(0, Math.min(linesLeft, body.size())));
    lines.add(keys(view, overview, columns));
    return lines;
  }

  private String warningLine(String connectionWarning, int columns) {
    return colours.red(Columns.cutAtEnd(Table.printable(connectionWarning), columns));
  }

  /** Returns the headline, followed by swarm, node and time if they fit. */
  private String headline(Overview overview, String title, int columns, Instant now) {
    boolean narrow = columns < NARROW_COLUMNS;
    Overview.Headline headline = overview.headline();
    boolean brief = narrow && !headline.shortText().isEmpty();
    String needs = Table.printable(brief ? headline.shortNeeds() : headline.needs());
    String text = Table.printable(brief ? headline.shortText() : headline.text());
    String start = needs + (needs.isEmpty() ? "" : " ");
    String rest = Columns.cutAtEnd(text, columns - Columns.of(start));
    String swarm = title.isEmpty() ? overview.swarm() : title;
    String clock = TimeText.timeOfDay(now);
    String end = narrow ? clock : Table.printable(swarm + " by " + overview.node()) + " " + clock;
    int gap = columns - Columns.of(start + rest + end);
    return FleetLines.colourBySeverity(overview, Columns.cutAtEnd(start, columns), colours)
        + rest
        + (gap < 1 ? "" : " ".repeat(gap) + end);
  }

  private List<String> problems(
      List<ProblemRow> problems, int columns, int linesLeft, Instant now) {
    boolean narrow = columns < NARROW_COLUMNS;
    List<ProblemRow> shown = new ArrayList<>(problems);
    List<String> lines = new ArrayList<>();
    long selfHealingCount = problems.stream().filter(ProblemRow::byItself).count();
    boolean counted = selfHealingCount > 1 && (narrow || problems.size() > linesLeft);
    if (counted) {
      shown.removeIf(ProblemRow::byItself);
    }
    int most = linesLeft - (counted ? 1 : 0);
    int shownCount = shown.size() <= most ? shown.size() : Math.max(0, most - 1);
    for (ProblemRow problem : shown.subList(0, shownCount)) {
      String start =
          narrow
              ? StateSymbols.coloured(problem.state(), colours) + " "
              : FleetLines.problemPrefix(problem, colours, now);
      String what =
          Table.printable((problem.known().isPresent() ? "Known: " : "") + problem.what());
      lines.add(start + Columns.cutAtEnd(what, columns - Colours.width(start)));
    }
    if (shownCount < shown.size()) {
      lines.add("+ " + (shown.size() - shownCount) + " more");
    }
    if (counted) {
      lines.add(Columns.cutAtEnd("> " + selfHealingCount + " need no action.", columns));
    }
    return lines;
  }

  /** Lists machines with a problem first, and the others as far as they fit. */
  private List<String> health(List<NodeRow> nodes, int columns, int linesLeft, Instant now) {
    FrameTable table =
        new FrameTable("NODE", "STATE", "SINCE", ">HEARD", ">SCORE", "LINK", "~REASON")
            .dropToFit("SCORE", "LINK", "HEARD", "SINCE");
    List<NodeRow> sorted =
        nodes.stream().sorted(Comparator.comparing(FleetLines::isHealthy)).toList();
    List<NodeRow> shown = rowsThatFit(sorted, linesLeft);
    for (NodeRow node : shown) {
      table.row(
          node.node(),
          node.state(),
          TimeText.clock(node.since().orElse(""), now),
          Lists.lastContactAge(node),
          node.isGone() ? "-" : Lists.orDash(node.reported().score()),
          Lists.orDash(node.link()),
          FleetLines.isHealthy(node) ? "" : node.reason());
    }
    List<String> lines = table.lines(colours, columns);
    List<NodeRow> left = sorted.subList(shown.size(), sorted.size());
    if (!left.isEmpty()) {
      lines.add(
          "+ " + left.size() + (left.stream().allMatch(FleetLines::isHealthy) ? " ok" : " more"));
    }
    return lines;
  }

  /**
   * Returns the rows that fit, reserving one line for the heading and one for the count of omitted
   * rows.
   */
  private static List<NodeRow> rowsThatFit(List<NodeRow> rows, int linesLeft) {
    return rows.size() < linesLeft ? rows : rows.subList(0, Math.max(0, linesLeft - 2));
  }

  private List<String> tasks(List<TaskRow> tasks, int columns, int linesLeft, Instant now) {
    if (tasks.isEmpty()) {
      return List.of("no tasks");
    }
    FrameTable table =
        new FrameTable("ID", "ACTION", "TEXT", "STATUS", "NODE", ">AGE", "~REMARK")
            .dropToFit("TEXT", "AGE", "ID", "NODE");
    tasks.stream()
        .limit(Math.max(1, linesLeft - 1))
        .forEach(task ->
            table.row(
                Lists.shortId(task.id()),
                task.action(),
                TaskFormatter.parameter(task, TEXT_COLUMNS),
                TaskFormatter.status(task),
                TaskFormatter.displayNode(task),
                TaskFormatter.age(task, now),
                TimeText.reformatTimestamps(task.why())));
    return table.lines(colours, columns);
  }

  private List<String> links(List<LinkRow> links, int columns, int linesLeft, Instant now) {
    if (links.isEmpty()) {
      return List.of("no links");
    }
    FrameTable table =
        new FrameTable("LINK", "STATE", "SINCE", ">PENDING", ">PEERS", "~REASON")
            .dropToFit("PEERS", "SINCE", "PENDING");
    links.stream()
        .sorted(Comparator.comparing(LinkRow::isUp))
        .limit(Math.max(1, linesLeft - 1))
        .forEach(link -> table.row(FleetLines.cells(link, now)));
    return table.lines(colours, columns);
  }

  private static String keys(View view, Overview overview, int columns) {
    boolean narrow = columns < NARROW_COLUMNS;
    StringBuilder keys = new StringBuilder();
    for (View other : View.values()) {
      if (other != view) {
        keys.append(other.key).append(narrow ? " " : " " + other.word + "  ");
      }
    }
    keys.append(narrow ? "q" : "q quit");
    long activeCount =
        overview
            .tasks()
            .map(tasks -> tasks.underWay().orElse(tasks.claimed() + tasks.running()))
            .orElse(0L);
    String counts =
        activeCount + " under way" + (narrow ? " " : ", ") + overview.owed() + " pending";
    int gap = columns - keys.length() - counts.length();
    return Columns.cutAtEnd(keys.toString(), columns) + (gap < 1 ? "" : " ".repeat(gap) + counts);
  }
}
