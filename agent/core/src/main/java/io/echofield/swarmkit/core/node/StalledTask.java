package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.order.GroupTasks;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.order.TransferKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A task that needs manual intervention, according to the ledger.
 *
 * @param machine the machine that runs the task
 * @param action the action that awaits approval, if any; otherwise the task's action
 * @param repair why a rule created the task; empty if no rule did
 * @param reason why the last attempt failed, or the work that the task blocks; may be empty
 * @param sinceMillis when the task stalled
 * @param mayApprove whether this node may approve the task
 * @param group the head of a failed or blocking task's group
 */
public record StalledTask(
    Kind kind,
    Author machine,
    Author creator,
    TaskKey task,
    String action,
    Optional<RepairNote> repair,
    String reason,
    long sinceMillis,
    boolean mayApprove,
    Optional<TaskKey> group) {
  /** How long {@code status} shows a failed task. The task is not pruned during this time. */
  public static final long FAILED_SHOWN_MILLIS = 7 * 86_400_000L;

  /** Maximum number of unsettled tasks, and of failed tasks, to search, newest first. */
  private static final int TASKS_MAX = 50;

  /**
   * Maximum total number of failed tasks to search. The recent failures of a group count only once
   * towards {@link #TASKS_MAX}.
   */
  private static final int GROUPED_TASKS_MAX = 1_000;

  /** Number of failures of a rule's last action after which it is retried only hourly. */
  private static final int FAILURES_BEFORE_LONG_BACKOFF = 3;

  private static final long INTERACTIVE_COMMAND_MILLIS = 60_000;

  /** The reason why a task is stalled. */
  public enum Kind {
    /** The task needs approval. */
    APPROVAL,
    /** All actions of the rule were tried several times and did not help. */
    REPAIR,
    /** The task failed and will not be retried. */
    FAILED,
    /** The task is running and has blocked other work for too long. */
    BLOCKING;

    /** Returns the name used in JSON. */
    public String word() {
      return switch (this) {
        case APPROVAL -> "approval";
        case REPAIR -> "repair";
        case FAILED, BLOCKING -> "task";
      };
    }
  }

  /**
   * Returns a key that identifies this task among those of its machine. The tasks of a group share
   * the key.
   */
  public String subject() {
    return group.orElse(task) + " " + action + (kind == Kind.BLOCKING ? " (running)" : "");
  }

  /**
   * Returns all stalled tasks. The task list must be up to date.
   *
   * @param failedAfterMillis tasks that failed before this time are omitted, unless they belong to
   *     a schedule that is still failing
   */
  public static List<StalledTask> all(SwarmNode node, long failedAfterMillis) {
    List<StalledTask> stalled = new ArrayList<>();
    unsettledTasks(node).forEach(task -> ofUnsettled(node, task).ifPresent(stalled::add));
    TaskFilter failed =
        new TaskFilter(Optional.of(TaskStatus.FAILED), Optional.empty(), Optional.empty());
    node.failureDates().update(node);
    Set<StalledTask> failures = new LinkedHashSet<>();
    failures.addAll(
        failuresAmong(
            node,
            node.ledger().index().page(failed, Optional.empty(), GROUPED_TASKS_MAX).stream()
                .map(TaskSortKey::task),
            failedAfterMillis));
    // The index sorts by the creator's clock, so these may be at its very end.
    failures.addAll(
        failuresAmong(
            node,
            node.failureDates()
                .tasks()
                .filter(key -> node.ledger().task(key).filter(failed::matches).isPresent()),
            failedAfterMillis));
    stalled.addAll(failures);
    SupersededUpgrades.removeFrom(stalled, node);
    return stalled;
  }

  private static List<StalledTask> failuresAmong(
      SwarmNode node, Stream<TaskKey> newestFirst, long failedAfterMillis) {
    List<StalledTask> stalled = new ArrayList<>();
    Set<TaskKey> orders = new TreeSet<>();
    for (TaskKey key : newestFirst.toList()) {
      Optional<StalledTask> found =
          node.ledger()
              .task(key)
              .filter(task -> task.accepted() && task.isSettled() && !isFetch(task))
              .filter(task ->
                  node.failureDates().failedMillis(task) >= failedAfterMillis
                      || ScheduleNote.isFailing(node, task))
              .filter(task -> !isInteractiveCommand(node, task))
              .flatMap(task -> of(node, Kind.FAILED, task));
      orders.add(found.flatMap(StalledTask::group).orElse(key));
      if (orders.size() > TASKS_MAX) {
        break;
      }
      found.ifPresent(stalled::add);
    }
    return stalled;
  }

  /**
   * Whether a task is a transfer other than a put. Its failure changes nothing, and the requester
   * sees the error.
   */
  private static boolean isFetch(TaskView task) {
    return TransferKind.of(task).filter(kind -> kind != TransferKind.PUT).isPresent();
  }

  /** Whether a remote command finished quickly enough for the user to have seen its exit code. */
  private static boolean isInteractiveCommand(SwarmNode node, TaskView task) {
    long elapsedMillis = task.updated().wallMillis() - task.create().hlc().wallMillis();
    return RemoteCommands.isRemoteCommand(task)
        && elapsedMillis < INTERACTIVE_COMMAND_MILLIS
        && AttemptTimes.endMillis(node, task).isPresent();
  }

  /** Describes a task as awaiting approval on this node. */
  public static StalledTask awaitingLocalApproval(SwarmNode node, TaskView task) {
    return of(node, Kind.APPROVAL, task, node.self());
  }

  /** Returns the newest accepted tasks that are not settled. */
  static List<TaskView> unsettledTasks(SwarmNode node) {
    return node.ledger().index().page(TaskFilter.ALL, Optional.empty(), TASKS_MAX).stream()
        .takeWhile(TaskSortKey::unsettled)
        .flatMap(sortKey -> node.ledger().task(sortKey.task()).stream())
        .filter(TaskView::accepted)
        .toList();
  }

  private static Optional<StalledTask> ofUnsettled(SwarmNode node, TaskView task) {
    if (RepairNote.awaitsApproval(task)) {
      return of(node, Kind.APPROVAL, task);
    }
    return hasFailedRepeatedly(task) ? of(node, Kind.REPAIR, task) : Optional.empty();
  }

  /**
   * Whether a rule has tried all its actions and has retried the last action often enough to reach
   * the long backoff.
   */
  static boolean hasFailedRepeatedly(TaskView task) {
    int started = task.gen() * task.spec().attemptsMax() + task.attempts();
    int failed = started - (task.status() == TaskStatus.RUNNING ? 1 : 0);
    return RepairNote.of(task)
        .filter(rule -> failed >= rule.steps().size() - 1 + FAILURES_BEFORE_LONG_BACKOFF)
        .isPresent();
  }

  private static Optional<StalledTask> of(SwarmNode node, Kind kind, TaskView task) {
    return task.target().or(task::holder).map(machine -> of(node, kind, task, machine));
  }

  private static StalledTask of(SwarmNode node, Kind kind, TaskView task, Author machine) {
    String action = task.body().action().text();
    if (kind == Kind.APPROVAL) {
      action = RepairNote.lastApprovalRequest(task).orElse(action);
    }
    return new StalledTask(
        kind,
        machine,
        task.creator(),
        task.id().key(),
        action,
        RepairNote.of(task),
        task.reason(),
        kind == Kind.FAILED ? node.failureDates().failedMillis(task) : task.updated().wallMillis(),
        node.ledger().mayManage(node.self(), task),
        kind == Kind.FAILED ? GroupTasks.headOf(task) : Optional.empty());
  }
}
