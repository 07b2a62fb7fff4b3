package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.FittedText;
import io.echofield.swarmkit.tools.show.FrameTable;
import java.util.List;

/** Formats the swarm as a table with one row per node, from the nodes' own answers. */
final class DemoTable {
  private static final int HASH_DIGITS = 8;

  /** Maximum number of tasks drawn individually. Above it, the column shows a count. */
  private static final int TASKS_DRAWN_MAX = 20;

  private DemoTable() {}

  static FittedText of(List<DemoSnapshot> snapshots, Colours colours) {
    FrameTable table =
        new FrameTable("NODE", "STATE", "TASKS", ">DONE", ">PENDING", "LINK", "PEERS", "LEDGER")
            .dropToFit("LEDGER", "PEERS", "DONE", "LINK", "PENDING");
    List<String> all = DemoSnapshot.tasksOf(snapshots).stream().map(TaskRow::id).toList();
    for (DemoSnapshot snapshot : snapshots) {
      NodeStatus status = snapshot.status();
      long reached = snapshots.stream().filter(other -> reaches(snapshot, other)).count();
      table.row(
          snapshot.node(),
          snapshot.hasAnswered() ? status.state() : "starting",
          drawTasks(all, snapshot.tasks().stream().map(TaskRow::id).toList()),
          snapshot.doneCount(),
          status.outbox(),
          snapshot.isLinkUp() ? "up" : "down",
          reached + " of " + (snapshots.size() - 1),
          snapshot.hasAnswered() ? snapshot.ledger().substring(0, HASH_DIGITS) : "-");
    }
    return columns -> table.lines(colours, columns);
  }

  private static boolean reaches(DemoSnapshot snapshot, DemoSnapshot other) {
    return !snapshot.node().equals(other.node()) && snapshot.reaches(other.node());
  }

  /**
   * Returns a digit for each task that a node has and a dot for each one that it lacks: {@code
   * 123..67}.
   */
  static String drawTasks(List<String> all, List<String> known) {
    if (all.size() > TASKS_DRAWN_MAX) {
      return Integer.toString(known.size());
    }
    StringBuilder digits = new StringBuilder();
    for (int i = 0; i < all.size(); i++) {
      digits.append(known.contains(all.get(i)) ? Integer.toString((i + 1) % 10) : ".");
    }
    return digits.isEmpty() ? "-" : digits.toString();
  }
}
