package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.ScheduleReading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.order.GroupTasks;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.order.TransferKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds running scripts and the work that they block. Reads only the ledger and health reports, so
 * all nodes get the same result. The task list must be up to date. Create one instance per query,
 * on the driver thread.
 */
public final class BlockingJobs {
  /** How long a job may block other work before that is reported as a problem. */
  public static final long WAIT_MILLIS = 5 * 60_000;

  /** Time within which a reachable machine is expected to stop a cancelled action. */
  private static final long CANCEL_MILLIS = 60_000;

  /** Maximum number of tasks searched per status, newest first. */
  private static final int TASKS_MAX = 100;

  /** Maximum number of blocked actions listed in a problem report. */
  private static final int NAMES_MAX = 3;

  private final SwarmNode node;
  private final long nowMillis;

  /** The running jobs, computed lazily; null until first use. */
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
                      .filter(task -> Cancelling.isInProgress(task, node.roster(), nowMillis)))
              .toList();
    }
    return running;
  }

  private Stream<TaskView> jobs(TaskStatus status) {
    if (!node.ledger().index().advanceRecent()
        || node.ledger().index().statuses().getOrDefault(status, 0L) == 0) {
      return Stream.empty();
    }
    TaskFilter filter = new TaskFilter(Optional.of(status), Optional.empty(), Optional.empty());
    return node.ledger().index().page(filter, Optional.empty(), TASKS_MAX).stream()
        .flatMap(sortKey -> node.ledger().task(sortKey.task()).stream())
        .filter(task -> task.accepted() && task.status() == status && isJob(task));
  }

  /** Whether a task is neither a file transfer nor a repair. */
  public static boolean isJob(TaskView task) {
    return TransferKind.of(task).isEmpty() && RepairNote.of(task).isEmpty();
  }

  /** Returns the running task of a machine's schedule. */
  public Optional<TaskView> findScheduledRun(Author machine, String schedule) {
    return jobsOn(machine)
        .filter(job -> ScheduleNote.schedule(job).equals(Optional.of(schedule)))
        .findFirst();
  }

  /** Returns the running job that blocks a machine's orders and schedules. */
  public Optional<TaskView> blockingJobOn(Author machine) {
    return jobsOn(machine)
        .filter(job -> !ScheduleNote.isParallel(job) && !RemoteCommands.isRemoteCommand(job))
        .min(Comparator.comparing(TaskView::updated));
  }

  private Stream<TaskView> jobsOn(Author machine) {
    return running().stream().filter(job -> job.holder().equals(Optional.of(machine)));
  }

  /** Returns the cancelled jobs that should have ended by now. */
  public List<TaskView> overdueCancellations() {
    return running().stream()
        .filter(job -> job.isSettled() && nowMillis - job.updated().wallMillis() >= CANCEL_MILLIS)
        .filter(job -> report(job.holder().orElseThrow()).isPresent())
        .toList();
  }

  /**
   * Returns the jobs on reachable machines that have blocked other work for too long. Each result's
   * reason lists the blocked work.
   *
   * @param silentAfterMillis applies in place of {@link #WAIT_MILLIS} if it is shorter
   */
  public List<StalledTask> stalled(long silentAfterMillis) {
    List<TaskView> open =
        running().isEmpty()
            ? List.of()
            : Stream.concat(jobs(TaskStatus.OPEN), jobs(TaskStatus.FAILED))
                .filter(task ->
                    isOverdue(task, silentAfterMillis) && !RemoteCommands.isRemoteCommand(task))
                .toList();
    List<StalledTask> stalled = new ArrayList<>();
    for (TaskView job : running()) {
      Author machine = job.holder().orElseThrow();
      Optional<HealthReport> report = report(machine);
      boolean blocksOrders =
          report.isPresent()
              && blockingJobOn(machine).equals(Optional.of(job))
              && isOld(job, silentAfterMillis);
      Stream<String> orders =
          open.stream()
              .filter(task -> blocksOrders && canRunOn(task, machine))
              .map(task -> task.body().action().text());
      Stream<String> schedules =
          report.stream()
              .flatMap(BlockingJobs::lateSchedules)
              .filter(name ->
                  findScheduledRun(machine, name)
                      .or(() -> blockingJobOn(machine))
                      .equals(Optional.of(job)))
              .map(name ->
                  findScheduledRun(machine, name).isPresent()
                      ? "its own next run"
                      : "the schedule " + name + " (not parallel)");
      List<String> waiting = Stream.concat(orders, schedules).distinct().limit(NAMES_MAX).toList();
      if (!waiting.isEmpty()) {
        stalled.add(
            new StalledTask(
                StalledTask.Kind.BLOCKING,
                machine,
                job.creator(),
                job.id().key(),
                job.body().action().text(),
                Optional.empty(),
                String.join(", ", waiting),
                job.updated().wallMillis(),
                node.ledger().mayManage(node.self(), job),
                GroupTasks.headOf(job)));
      }
    }
    return stalled;
  }

  private static Stream<String> lateSchedules(HealthReport report) {
    return report.readings().stream()
        .flatMap(reading -> ScheduleReading.SKIPPED.schedule(reading).stream());
  }

  /**
   * Whether a task is ready to run but has waited too long for a machine to start it. See {@link
   * #stalled} for the threshold.
   */
  public boolean isOverdue(TaskView task, long silentAfterMillis) {
    return (task.status() == TaskStatus.OPEN || task.status() == TaskStatus.FAILED)
        && isOld(task, silentAfterMillis)
        && isReady(task);
  }

  private boolean isOld(TaskView task, long silentAfterMillis) {
    return nowMillis - task.updated().wallMillis() >= Math.min(WAIT_MILLIS, silentAfterMillis);
  }

  /** Whether a task could start as soon as its machine is free. */
  private boolean isReady(TaskView task) {
    return !task.isSettled()
        && !RepairNote.awaitsApproval(task)
        && !node.isExpired(task, nowMillis)
        && task.prerequisite().stream().allMatch(node.ledger()::isDone);
  }

  /**
   * Whether a task targets the machine, or is an any-node task whose labels and action the machine
   * has.
   */
  public boolean canRunOn(TaskView task, Author machine) {
    return task.target()
        .map(machine::equals)
        .orElseGet(() ->
            node.board()
                    .peer(machine)
                    .map(peer -> node.hasLabelsOf(peer, task))
                    .orElse(node.waitReason(task.id().key()).isEmpty())
                && node.profile(machine).stream()
                    .flatMap(profile -> profile.actions().stream())
                    .anyMatch(action -> action.name().equals(task.body().action())));
  }

  /** Returns the report of a machine that is reachable. */
  private Optional<HealthReport> report(Author machine) {
    return machine.equals(node.self())
        ? node.report()
        : node.board().viewIfReachable(machine, nowMillis).flatMap(PeerView::report);
  }
}
