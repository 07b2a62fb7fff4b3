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

  static FittedText of(List<DemoSnapshot> photos, Colours colours) {
    FrameTable table =
        new FrameTable("NODE", "STATE", "TASKS", ">DONE", ">PENDING", "LINK", "PEERS", "LEDGER")
            .dropToFit("LEDGER", "PEERS", "DONE", "LINK", "PENDING");
    List<String> all = DemoSnapshot.tasksOf(photos).stream().map(TaskRow::id).toList();
    for (DemoSnapshot photo : photos) {
      NodeStatus status = photo.status();
      long reached = photos.stream().filter(other -> reaches(photo, other)).count();
      table.row(
          photo.node(),
          photo.answered() ? status.state() : "starting",
          drawn(all, photo.tasks().stream().map(TaskRow::id).toList()),
          photo.done(),
          status.outbox(),
          photo.linkUp() ? "up" : "down",
          reached + " of " + (photos.size() - 1),
          photo.answered() ? photo.ledger().substring(0, HASH_DIGITS) : "-");
    }
    return columns -> table.lines(colours, columns);
  }

  private static boolean reaches(DemoSnapshot photo, DemoSnapshot other) {
    return !photo.node().equals(other.node()) && photo.reaches(other.node());
  }

  /**
   * Returns a digit for each task that a node has and a dot for each one that it lacks: {@code
   * 123..67}.
   */
  static String drawn(List<String> all, List<String> known) {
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
