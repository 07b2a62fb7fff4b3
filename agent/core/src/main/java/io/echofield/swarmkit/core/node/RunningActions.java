package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks the actions running on this node and their tasks, and stops cancelled actions. Not
 * thread-safe.
 */
final class RunningActions {
  /** A job that has not ended. */
  static final class Run {
    private final Job.RunAction job;

    /** The task of this run. A scheduled run gets a task only if it lasts long. */
    private Optional<TaskKey> task;

    /** An extra task that represents this run while another machine holds its any-node task. */
    private Optional<TaskKey> duplicateRunTask = Optional.empty();

    private boolean stopped;

    private Run(Job.RunAction job, Optional<TaskKey> task) {
      this.job = job;
      this.task = task;
    }

    Optional<TaskKey> task() {
      return task;
    }

    /** Returns the term of this run in its task. */
    int term() {
      return Math.max(1, job.term());
    }
  }

  private final NodeContext node;
  private final DueTasks dueTasks;
  private final List<Run> runs = new ArrayList<>(2);

  RunningActions(NodeContext node, DueTasks dueTasks) {
    this.node = node;
    this.dueTasks = dueTasks;
  }

  void start(Job.RunAction job) {
    runs.add(new Run(job, job.resumed() ? findTask(job) : ownTask(job)));
    node.out.job(job);
  }

  /** Takes over a job that was started before the node's core was rebuilt. */
  void adopt(Job.RunAction job) {
    runs.add(new Run(job, findTask(job)));
  }

  private static Optional<TaskKey> ownTask(Job.RunAction job) {
    if (job.term() == Job.RunAction.NO_TASK_TERM) {
      return Optional.empty();
    }
    return Optional.of(job.task().key());
  }

  /**
   * Finds a job's task. For a scheduled run, the action name identifies the task that {@link
   * #ensureTask} wrote, because a script has only one scheduled run at a time.
   */
  private Optional<TaskKey> findTask(Job.RunAction job) {
    return ownTask(job)
        .or(() ->
            dueTasks.keys(job.action(), true).stream()
                .filter(key -> job.isScript() && !isRunning(key))
                .flatMap(key -> node.ledger.task(key).stream())
                .filter(task ->
                    task.creator().equals(node.self) && task.body().action().equals(job.action()))
                .filter(
                    task -> task.phase() == Phase.RUNNING && task.gen() == 0 && task.term() == 1)
                .filter(task -> ScheduleNote.schedule(task).isPresent())
                .map(task -> task.id().key())
                .findFirst());
  }

  /** Returns the task of a scheduled run, creating it if necessary; empty if the run has ended. */
  Optional<TaskId> ensureTask(Command.PublishRun command, LedgerWriter writer) {
    Optional<Run> run = findRun(command.id().key()).filter(one -> one.job.isScript());
    if (run.isPresent() && run.get().task.isEmpty()) {
      run.get().task =
          Optional.of(writeRunningTask(run.get(), new TreeMap<>(), command.note(), writer));
    }
    return run.flatMap(Run::task).flatMap(node.ledger::task).map(TaskView::id);
  }

  /**
   * Creates an extra task for each running script whose any-node task another machine has claimed
   * or completed. Otherwise the script would be invisible, and could not be stopped once that task
   * is done.
   */
  void recordDuplicateRuns(LedgerWriter writer) {
    for (Run run : runs) {
      if (run.job.isScript() && !run.stopped && run.duplicateRunTask.isEmpty()) {
        run.duplicateRunTask =
            run.task
                .flatMap(node.ledger::task)
                .filter(task -> task.target().isEmpty())
                .filter(task -> !task.holder().equals(Optional.of(node.self)))
                .map(task ->
                    writeRunningTask(
                        run, task.spec().parameters(), describeDuplicateRun(run), writer));
      }
    }
  }

  /** Ends the extra task of a duplicate run. A failure is reported only by the any-node task. */
  void endDuplicateRun(Run run, boolean done, String text, LedgerWriter writer) {
    for (TaskView task : run.duplicateRunTask.flatMap(node.ledger::task).stream().toList()) {
      if (!done && !task.isSettled()) {
        writer.writeOwn(
            task.id().bytes(), new Body.Cancel(0, describeDuplicateRun(run) + " ended early"));
      }
      writer.writeEnd(task.id().key(), 0, 1, done, text);
    }
  }

  private static String describeDuplicateRun(Run run) {
    return "a second run of task " + run.job.task().key().brief();
  }

  private TaskKey writeRunningTask(
      Run run, SortedMap<String, String> parameters, String note, LedgerWriter writer) {
    TaskKey task = writer.addOwnTask(run.job.action(), parameters).key();
    writer.writeOwn(task.bytes(), new Body.Note(note));
    writer.writeOwn(task.bytes(), new Body.Life(0, 1, Phase.RUNNING, ""));
    return task;
  }

  /** Returns the run whose job has this key. */
  Optional<Run> findRun(TaskKey job) {
    return runs.stream().filter(run -> run.job.task().key().equals(job)).findFirst();
  }

  /** Removes the run of a job that has ended; empty if there is none. */
  Optional<Run> end(TaskKey job, int gen, int term) {
    Optional<Run> run = findRun(job).filter(one -> one.job.gen() == gen && one.job.term() == term);
    run.ifPresent(runs::remove);
    return run;
  }

  /**
   * Stops the scripts whose tasks were cancelled, including tasks that were then reopened or pruned
   * while this node was offline. Other actions end within a minute anyway.
   */
  void stopCancelled() {
    for (Run run : runs) {
      if (run.job.isScript() && !run.stopped && run.task.isPresent()) {
        run.stopped =
            isCancelled(run.task.get(), run.job.gen())
                || run.duplicateRunTask.filter(task -> isCancelled(task, 0)).isPresent();
        if (run.stopped) {
          node.out.job(new Job.Stop(run.job));
        }
      }
    }
  }

  private boolean isCancelled(TaskKey key, int gen) {
    return node.ledger
        .task(key)
        .filter(task -> task.status() != TaskStatus.CANCELLED && task.gen() == gen)
        .isEmpty();
  }

  boolean isAnyRunning() {
    return !runs.isEmpty();
  }

  long count(ActionName action) {
    return runs.stream().filter(run -> run.job.action().equals(action)).count();
  }

  boolean isRunning(TaskKey task) {
    Optional<TaskKey> key = Optional.of(task);
    return runs.stream().anyMatch(run -> run.task.equals(key) || run.duplicateRunTask.equals(key));
  }

  /** Whether the slot for orders (if {@code order}) or the slot for other actions is free. */
  boolean isSlotFree(boolean order) {
    return runs.stream().noneMatch(run -> run.job.order() == order && !run.job.parallel());
  }

  /** Returns the running action that blocks a scheduled run. */
  Optional<ActionName> blockingAction(ActionName action, boolean order, boolean parallel) {
    String lane = Job.RunAction.lane(action, order, parallel);
    return runs.stream()
        .map(run -> run.job)
        .filter(job -> job.lane().equals(lane) || job.action().equals(action))
        .map(Job.RunAction::action)
        .findFirst();
  }
}
