package io.echofield.swarmkit.api.rule;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts which actions fixed the same problem on other nodes, from the tasks of their rules. Not
 * thread-safe.
 */
public final class PeerRepairCounts {
  /** Maximum number of recent tasks that are examined. */
  public static final int TASKS_MAX = 300;

  private static final int LINES_MAX = 5;

  private record RepairKey(String reading, Author node, String action) {}

  private record Count(int successes, int attempts, long lastMillis) {
    Count plusAttempt(boolean cured, long wallMillis) {
      return new Count(
          successes + (cured ? 1 : 0),
          attempts + 1,
          cured ? Math.max(lastMillis, wallMillis) : lastMillis);
    }
  }

  private final SortedMap<RepairKey, Count> countByRepair =
      new TreeMap<>(
          Comparator.comparing(RepairKey::reading)
              .thenComparing(RepairKey::node)
              .thenComparing(RepairKey::action));

  /** Counts the actions of a task if a rule of another node created it. */
  public void add(TaskView task, Author self) {
    if (!task.accepted() || task.creator().equals(self)) {
      return;
    }
    RepairNote.of(task).ifPresent(note -> add(task, note));
  }

  private void add(TaskView task, RepairNote note) {
    List<String> taken =
        task.results().flatMap(result -> note.outcome(result.text()).action().stream()).toList();
    boolean cured = RepairNote.cureText(task).isPresent();
    for (int i = 0; i < taken.size(); i++) {
      RepairKey repairKey = new RepairKey(note.reading(), task.creator(), taken.get(i));
      Count count = countByRepair.getOrDefault(repairKey, new Count(0, 0, 0));
      boolean helped = cured && i == taken.size() - 1;
      countByRepair.put(repairKey, count.plusAttempt(helped, task.updated().wallMillis()));
    }
  }

  /** Returns one line for each action that fixed this problem on some node. */
  public List<String> lines(String reading, SwarmNode node, long nowMillis) {
    List<String> lines = new ArrayList<>();
    countByRepair.forEach((repairKey, count) -> {
      if (repairKey.reading().equals(reading)
          && count.successes() > 0
          && lines.size() < LINES_MAX) {
        Reason helped =
            RuleReasons.successRate(repairKey.action(), count.successes(), count.attempts());
        Reason last = RuleReasons.withLastRepairAge(helped, count.lastMillis(), nowMillis);
        lines.add(MessageCatalog.of(last.with("node", node.nameOf(repairKey.node())), "elsewhere"));
      }
    });
    return lines;
  }
}
