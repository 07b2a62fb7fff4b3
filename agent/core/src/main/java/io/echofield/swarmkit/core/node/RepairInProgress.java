package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A repair that a machine's rule is currently carrying out, according to the ledger.
 *
 * @param reading the name of the reading that the rule is trying to fix
 * @param stuck whether the repair needs an approval or is now retried only rarely
 * @param failure why the last attempt failed; may be empty
 */
public record RepairInProgress(
    String action,
    String condition,
    String reading,
    boolean isRunning,
    boolean stuck,
    long sinceMillis,
    String failure) {

  static final long GRACE_PERIOD_MILLIS = 600_000;

  /** Whether the machine may still repair itself without manual intervention. */
  public boolean maySelfHeal(long nowMillis) {
    return !stuck && (isRunning || nowMillis - sinceMillis < GRACE_PERIOD_MILLIS);
  }

  /** Returns the current repairs of all machines. The task list must be up to date. */
  public static SortedMap<Author, List<RepairInProgress>> all(SwarmNode node) {
    SortedMap<Author, List<RepairInProgress>> repairs = new TreeMap<>();
    for (TaskView task : StalledTask.unsettledTasks(node)) {
      Optional<RepairNote> note = RepairNote.of(task);
      if (note.isPresent()) {
        repairs.computeIfAbsent(task.creator(), any -> new ArrayList<>()).add(of(task, note.get()));
      }
    }
    return repairs;
  }

  private static RepairInProgress of(TaskView task, RepairNote note) {
    return new RepairInProgress(
        task.body().action().text(),
        note.condition(),
        note.reading(),
        task.status() == TaskStatus.RUNNING,
        RepairNote.awaitsApproval(task) || StalledTask.hasFailedRepeatedly(task),
        task.updated().wallMillis(),
        note.outcome(task.reason()).text());
  }
}
