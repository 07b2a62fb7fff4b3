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
 * Keeps the actions that run on this node, each with its task, and stops cancelled ones. Not
 * thread-safe.
 */
final class RunningActions {
  /** A job that has not ended. */
  static final class Run {
    private final Job.RunRemedy job;

    /** The task of this run. A scheduled run gets a task only if it lasts long. */
    private Optional<TaskKey> task;

    /** An extra task that represents this run while another machine holds its any-node task. */
    private Optional<TaskKey> second = Optional.empty();

    private boolean stopped;

    private Run(Job.RunRemedy job, Optional<TaskKey> task) {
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
  private final DueTasks due;
  private final List<Run> runs = new ArrayList<>(2);

  RunningActions(NodeContext node, DueTasks due) {
    this.node = node;
    this.due = due;
  }

  void start(Job.RunRemedy job) {
    runs.add(new Run(job, job.resumed() ? findTask(job) : ownTask(job)));
    node.out.job(job);
  }

  /** Takes over a job that was started before the node's core was rebuilt. */
  void keep(Job.RunRemedy job) {
    runs.add(new Run(job, findTask(job)));
  }

  private static Optional<TaskKey> ownTask(Job.RunRemedy job) {
    if (job.term() == Job.RunRemedy.NO_TASK) {
      return Optional.empty();
    }
    return Optional.of(job.task().key());
  }

  /**
   * Finds a job's task. For a scheduled run, the action name identifies the task that {@link #show}
   * wrote, because a script has only one scheduled run at a time.
   */
  private Optional<TaskKey> findTask(Job.RunRemedy job) {
    return ownTask(job)
        .or(
            () ->
                due.keys(job.action(), true).stream()
                    .filter(key -> job.isScript() && !runs(key))
                    .flatMap(key -> node.ledger.task(key).stream())
                    .filter(
                        task ->
                            task.creator().equals(node.self)
                                && task.body().action().equals(job.action()))
                    .filter(
                        task ->
                            task.phase() == Phase.RUNNING && task.gen() == 0 && task.term() == 1)
                    .filter(task -> ScheduleNote.schedule(task).isPresent())
                    .map(task -> task.id().key())
                    .findFirst());
  }

  /** Returns the task of a scheduled run, creating it if necessary; empty if the run has ended. */
  Optional<TaskId> show(Command.ShowRun show, LedgerWriter writer) {
    Optional<Run> run = of(show.id().key()).filter(one -> one.job.isScript());
    if (run.isPresent() && run.get().task.isEmpty()) {
      run.get().task = Optional.of(write(run.get(), new TreeMap<>(), show.note(), writer));
    }
    return run.flatMap(Run::task).flatMap(node.ledger::task).map(TaskView::id);
  }

  /**
   * Creates an extra task for each running script whose any-node task another machine has claimed
   * or completed. Otherwise the script would be invisible, and could not be stopped once that task
   * is done.
   */
  void showSecondRuns(LedgerWriter writer) {
    for (Run run : runs) {
      if (run.job.isScript() && !run.stopped && run.second.isEmpty()) {
        run.second =
            run.task
                .flatMap(node.ledger::task)
                .filter(task -> task.target().isEmpty())
                .filter(task -> !task.holder().equals(Optional.of(node.self)))
                .map(task -> write(run, task.spec().parameters(), secondRunOf(run), writer));
      }
    }
  }

  /** Ends the extra task of a duplicate run. A failure is reported only by the any-node task. */
  void endSecond(Run run, boolean done, String text, LedgerWriter writer) {
    for (TaskView task : run.second.flatMap(node.ledger::task).stream().toList()) {
      if (!done && !task.settled()) {
        writer.writeOwn(task.id().bytes(), new Body.Cancel(0, secondRunOf(run) + " ended early"));
      }
      writer.writeEnd(task.id().key(), 0, 1, done, text);
    }
  }

  private static String secondRunOf(Run run) {
    return "a second run of task " + run.job.task().key().brief();
  }

  private TaskKey write(
      Run run, SortedMap<String, String> parameters, String note, LedgerWriter writer) {
    TaskKey task = writer.addOwn(run.job.action(), parameters).key();
    writer.writeOwn(task.bytes(), new Body.Note(note));
    writer.writeOwn(task.bytes(), new Body.Life(0, 1, Phase.RUNNING, ""));
    return task;
  }

  /** Returns the run whose job has this key. */
  Optional<Run> of(TaskKey job) {
    return runs.stream().filter(run -> run.job.task().key().equals(job)).findFirst();
  }

  /** Removes the run of a job that has ended; empty if there is none. */
  Optional<Run> end(TaskKey job, int gen, int term) {
    Optional<Run> run = of(job).filter(one -> one.job.gen() == gen && one.job.term() == term);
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
                || run.second.filter(task -> isCancelled(task, 0)).isPresent();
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

  boolean any() {
    return !runs.isEmpty();
  }

  long count(ActionName action) {
    return runs.stream().filter(run -> run.job.action().equals(action)).count();
  }

  boolean runs(TaskKey task) {
    Optional<TaskKey> key = Optional.of(task);
    return runs.stream().anyMatch(run -> run.task.equals(key) || run.second.equals(key));
  }

  /** Whether the slot for orders (if {@code order}) or the slot for other actions is free. */
  boolean isFree(boolean order) {
    return runs.stream().noneMatch(run -> run.job.order() == order && !run.job.parallel());
  }

  /** Returns the running action that blocks a scheduled run. */
  Optional<ActionName> ahead(ActionName action, boolean order, boolean parallel) {
    String lane = Job.RunRemedy.lane(action, order, parallel);
    return runs.stream()
        .map(run -> run.job)
        .filter(job -> job.lane().equals(lane) || job.action().equals(action))
        .map(Job.RunRemedy::action)
        .findFirst();
  }
}
