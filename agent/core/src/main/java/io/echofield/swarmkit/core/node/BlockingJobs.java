package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.ledger.TransferKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the scripts that run on the machines, and the work that waits behind them. It reads only
 * the ledger and health reports, so all nodes see the same, also of earlier releases. The task list
 * must be up to date. On the node's thread, for one answer.
 */
public final class BlockingJobs {
  /** Work that waits longer behind one job is a problem. */
  public static final long WAIT_MILLIS = 5 * 60_000;

  /**
   * A machine that is reachable has ended any cancelled action by then, unless something is wrong.
   */
  private static final long CANCEL_MILLIS = 60_000;

  /** Tasks of each status that are searched, the newest. */
  private static final int TASKS_MAX = 100;

  private final SwarmNode node;
  private final long nowMillis;

  /** Null until it is needed. */
  private List<TaskView> running;

  public BlockingJobs(SwarmNode node, long nowMillis) {
    this.node = node;
    this.nowMillis = nowMillis;
  }

  private List<TaskView> running() {
    if (running == null) {
      running =
          Stream.concat(
                  jobs(TaskStatus.RUNNING),
                  jobs(TaskStatus.CANCELLED)
                      .filter(task -> Cancelling.is(task, node.roster(), nowMillis)))
              .toList();
    }
    return running;
  }

  private Stream<TaskView> jobs(TaskStatus status) {
    if (!node.ledger().recentNext() || node.ledger().statuses().getOrDefault(status, 0L) == 0) {
      return Stream.empty();
    }
    TaskFilter filter = new TaskFilter(Optional.of(status), Optional.empty(), Optional.empty());
    return node.ledger().page(filter, Optional.empty(), TASKS_MAX).stream()
        .flatMap(place -> node.ledger().task(place.task()).stream())
        .filter(task -> task.counts() && task.status() == status && isJob(task));
  }

  /** Whether a task may be an order. */
  public static boolean isJob(TaskView task) {
    return TransferKind.of(task).isEmpty() && RepairNote.of(task).isEmpty();
  }

  /** Returns the running task of a machine's schedule. */
  public Optional<TaskView> runOf(Author machine, String schedule) {
    return on(machine)
        .filter(job -> ScheduleNote.schedule(job).equals(Optional.of(schedule)))
        .findFirst();
  }

  /** Returns the job for whose end the orders and schedules of a machine wait. */
  public Optional<TaskView> ahead(Author machine) {
    return on(machine)
        .filter(job -> !ScheduleNote.isParallel(job))
        .min(Comparator.comparing(TaskView::updated));
  }

  private Stream<TaskView> on(Author machine) {
    return running().stream().filter(job -> job.holder().equals(Optional.of(machine)));
  }
}
