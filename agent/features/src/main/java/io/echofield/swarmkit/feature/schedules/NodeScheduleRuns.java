package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.machine.process.ProcessTable;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.ScriptTimeout;
import io.echofield.swarmkit.remedy.host.PowerHandler;
import io.echofield.swarmkit.remedy.host.RestartHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** Runs schedules through the node's core, which applies the same rules to them as to tasks. */
final class NodeScheduleRuns implements ScheduleRuns {
  private static final List<String> RESTART_HANDLERS =
      List.of(RestartHandler.NAME, PowerHandler.REBOOT, PowerHandler.POWEROFF);

  private final FeatureContext node;
  private final ScheduleSource source;

  NodeScheduleRuns(FeatureContext node, ScheduleSource source) {
    this.node = node;
    this.source = source;
  }

  @Override
  public Boot currentBoot() {
    UUID digest = UUID.nameUUIDFromBytes(ProcessTable.bootId().getBytes(StandardCharsets.UTF_8));
    // On Linux, System.nanoTime counts from the start of the kernel, as these ticks do.
    return new Boot(
        digest.getMostSignificantBits(), ProcessTable.bootTicks() * ProcessTable.TICK_MILLIS);
  }

  @Override
  public ExecutionGate.Verdict checkStart(ScheduledAction schedule) {
    Optional<String> forbidden = source.action(schedule.action()).flatMap(schedule::refusalReason);
    if (forbidden.isPresent()) {
      return new ExecutionGate.Refuse(forbidden.get());
    }
    ExecutionGate.Verdict verdict =
        node.client()
            .query(core ->
                core.judgeWithoutTask(
                    schedule.action(), schedule.parameters(), schedule.parallel()));
    return verdict.equals(new ExecutionGate.Refuse(ActionCatalog.UNSUPPORTED))
        ? new ExecutionGate.Refuse("this machine has no script or action " + schedule.action())
        : verdict;
  }

  @Override
  public boolean isRestart(ScheduledAction schedule) {
    return source
        .action(schedule.action())
        .map(Action::handler)
        .filter(RESTART_HANDLERS::contains)
        .isPresent();
  }

  @Override
  public boolean hasNoTimeout(ScheduledAction schedule) {
    return source.action(schedule.action()).filter(ScriptTimeout::isUnlimited).isPresent();
  }

  @Override
  public boolean start(TaskId run, ScheduledAction schedule) {
    return send(
            new Command.StartRun(
                run, schedule.action(), schedule.parameters(), schedule.parallel()))
        instanceof Reply.Accepted;
  }

  @Override
  public boolean isRunning(TaskId run) {
    return node.client().query(core -> core.isRunning(run));
  }

  @Override
  public Optional<TaskId> addTaskForRun(TaskId run, String note) {
    return addTask(new Command.PublishRun(run, note));
  }

  @Override
  public boolean isCancelled(TaskId task) {
    return taskMatches(task, view -> view.status() == TaskStatus.CANCELLED || view.gen() > 0);
  }

  @Override
  public Optional<TaskId> requestApproval(ScheduledAction schedule) {
    Spec spec = Spec.of(schedule.parameters());
    Optional<TaskId> task =
        addTask(new Command.AddTask(schedule.action(), node.signer().author(), spec, false));
    if (task.isPresent()) {
      var _ = send(new Command.AddNote(task.get().key(), schedule.note()));
    }
    return task;
  }

  @Override
  public boolean isOpen(TaskId task) {
    return taskMatches(task, view -> !view.isSettled());
  }

  private boolean taskMatches(TaskId task, Predicate<TaskView> test) {
    return node.client().query(core -> core.ledger().task(task.key()).filter(test).isPresent());
  }

  @Override
  public Optional<TaskId> record(ScheduledAction schedule, RunResult result) {
    return addTask(
        new Command.RecordRun(
            schedule.action(),
            schedule.parameters(),
            schedule.note(),
            result.done(),
            result.text()));
  }

  private Optional<TaskId> addTask(Command command) {
    return send(command) instanceof Reply.Accepted accepted ? accepted.task() : Optional.empty();
  }

  @Override
  public boolean cancel(TaskId task, String reason) {
    // Any other refusal means that the task was retried or cancelled, or is in an earlier swarm.
    return !(send(new Command.CancelTask(task.key(), reason)) instanceof Reply.Refused refused
        && (refused.kind() == Reply.Refused.Kind.STORE_FULL
            || refused.kind() == Reply.Refused.Kind.STORE_FAILED));
  }

  /**
   * Sends a command and waits without a timeout, because a command that timed out might still be
   * executed.
   */
  private Reply.Result send(Command command) {
    try {
      return node.driver().command(command).join();
    } catch (CompletionException e) {
      return new Reply.Refused(Reply.Refused.Kind.STORE_FAILED, String.valueOf(e.getMessage()));
    }
  }
}
