package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.ArrivingFloors;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.claim.ClaimPlanner;
import io.echofield.swarmkit.core.node.claim.RestoreGate;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NextStep;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Decides what a due task needs next. It applies the rules that hold for all tasks; then {@link
 * TargetedTasks} decides for a targeted task, and {@link ClaimPlanner} for an any-node task. Not
 * thread-safe.
 */
final class NextSteps {
  private final NodeContext node;
  private final ExecutionGate gate;
  private final ClaimPlanner claims;
  private final RepairRecorder repairs;
  private final DueTasks dueTasks;
  private final RunningActions runningActions;
  private final TargetedTasks targetedTasks;
  private final RestoreGate restoreGate;
  private final LostResults lostResults;
  private final OpenTransfers transfers = new OpenTransfers();

  NextSteps(
      NodeContext node,
      ExecutionGate gate,
      ClaimPlanner claims,
      RepairRecorder repairs,
      DueTasks dueTasks,
      RunningActions runningActions) {
    this.node = node;
    this.gate = gate;
    this.claims = claims;
    this.repairs = repairs;
    this.dueTasks = dueTasks;
    this.runningActions = runningActions;
    this.targetedTasks = new TargetedTasks(node, gate, repairs, claims.backlog());
    this.restoreGate = new RestoreGate(node, claims.backlog());
    this.lostResults = new LostResults(node, claims.backlog());
  }

  RestoreGate restoreGate() {
    return restoreGate;
  }

  OpenTransfers transfers() {
    return transfers;
  }

  /**
   * Returns a task's next step. {@code order} says whether the task uses the execution slot for
   * orders.
   */
  NextStep nextStep(TaskView task, boolean order, Now now) {
    NextStep planned = plan(task, order, now);
    // A rule's condition shows whether its repair is still needed.
    return repairs.episode(task).isPresent()
        ? planned
        : lostResults.nextStep(task, planned, isRunning(task));
  }

  private NextStep plan(TaskView task, boolean order, Now now) {
    if (!task.accepted() || task.collision()) {
      transfers.remove(task.id().key());
      return new NextStep.Waits(
          (task.collision() ? WaitCode.WAIT_SAME_ID : WaitCode.WAIT_UNVERIFIED).reason());
    }
    if (!node.ledger.mayWrite(node.self)) {
      return new NextStep.Waits(WaitCode.WAIT_NO_MEMBER.reason());
    }
    if (!isRunning(task) && awaitsFloor(task)) {
      transfers.remove(task.id().key());
      return new NextStep.Waits(WaitCode.WAIT_FLOOR.reason());
    }
    if (task.isSettled()) {
      return nextStepAfterCancel(task, now);
    }
    if (!involvesThisNode(task)) {
      return unfinishedPrerequisite(task)
          .<NextStep>map(
              first -> new NextStep.WaitsForPrerequisite(prerequisiteWaitReason(first), first))
          .orElseGet(NextStep.Idle::new);
    }
    if (!isRunning(task) && !repairs.fullDisk().mayRun(task)) {
      transfers.remove(task.id().key());
      return new NextStep.Waits(node.storeMode.waitReason().orElseThrow());
    }
    Optional<Reason> restoreWait = restoreGate.waitReason(task);
    if (restoreWait.isPresent()
        && task.target().isPresent()
        && !isRunning(task)
        && repairs.episode(task).isEmpty()) {
      transfers.remove(task.id().key());
      return new NextStep.Waits(restoreWait.get());
    }
    boolean isTransfer = TransferKind.of(task).isPresent();
    if (transfersData(task)) {
      transfers.put(task);
      if (!task.target().orElse(node.self).equals(node.self)) {
        unfinishedPrerequisite(task)
            .ifPresent(first -> dueTasks.addDependency(task.id().key(), first));
        return new NextStep.Idle();
      }
    }
    Optional<TaskId> earlier = unfinishedPrerequisite(task).or(() -> arrivingInput(task));

    if (earlier.isPresent() && !task.isTaken()) {
      return new NextStep.WaitsForPrerequisite(
          prerequisiteWaitReason(earlier.get()), earlier.get());
    }
    if (isTransfer) {
      // A transfer is not run as a job. The agent finds it among the open transfers and ends it
      // with a command.
      NextStep step = targetedTasks.nextStep(task, true, true, now);
      return step instanceof NextStep.Starts starts ? new NextStep.Writes(starts.life()) : step;
    }
    boolean isCommand = order && RemoteCommands.isRemoteCommand(task);
    if (isCommand
        && !isRunning(task)
        && runningActions.count(RemoteCommands.ACTION) >= RemoteCommands.RUNNING_MAX) {
      return new NextStep.Waits(
          WaitCode.WAIT_COMMANDS.reason().with("count", RemoteCommands.RUNNING_MAX));
    }
    boolean free = isCommand || runningActions.isSlotFree(order);
    return task.target().isPresent()
        ? targetedTasks.nextStep(task, free, isRunning(task), now)
        : claims.nextStep(task, free, isRunning(task), now);
  }

  /**
   * Returns the step that reports the end of a cancelled attempt started by an earlier process.
   * Only a running agent can tell that the attempt has ended.
   */
  private NextStep nextStepAfterCancel(TaskView task, Now now) {
    boolean mayRun =
        isRunning(task)
            || (judge(task, now) instanceof ExecutionGate.Wait wait
                && wait.reason().is(WaitCode.WAIT_NO_AGENT));
    return mayRun ? new NextStep.Idle() : new NextStep.Writes(TaskSteps.interrupted(task));
  }

  /** Whether a floor has pruned a task, or a floor that is still arriving may do so (O-6). */
  private boolean awaitsFloor(TaskView task) {
    Entry create = task.create();
    ArrivingFloors floors = node.ledger.floors();
    boolean own = node.ownLog.wroteSinceStart(create) || repairs.episode(task).isPresent();
    return node.ledger.floor().forgets(create)
        || (!own && (floors.combinedFloor().forgets(create) || floors.mayCover(create)));
  }

  /** Returns the task that must be done before this one, if it is not done yet. */
  private Optional<TaskId> unfinishedPrerequisite(TaskView task) {
    return task.prerequisite()
        .filter(id -> findTask(id).filter(t -> t.status() == TaskStatus.DONE).isEmpty());
  }

  /**
   * Returns the pending file upload that a task needs as input. Other orders can run while the task
   * waits (G-7).
   */
  private Optional<TaskId> arrivingInput(TaskView task) {
    Optional<String> folder = node.parts.gate().inputFolder(task.body().action());
    return folder.isEmpty()
        ? Optional.empty()
        : transfers.list().stream()
            .filter(put ->
                TransferKind.putsInto(put, node.self, folder.get())
                    && unfinishedPrerequisite(put).isEmpty())
            .map(TaskView::id)
            .filter(id -> findTask(id).filter(put -> !put.isSettled()).isPresent())
            .findFirst();
  }

  private Reason prerequisiteWaitReason(TaskId earlier) {
    return findTask(earlier)
        .map(task -> WaitCode.WAIT_EARLIER.reason().with("status", task.status().word()))
        .orElseGet(WaitCode.WAIT_EARLIER_UNKNOWN::reason)
        .with("earlier", earlier.key().brief());
  }

  Optional<TaskView> findTask(TaskId id) {
    return node.ledger.task(id.key()).filter(task -> task.id().equals(id));
  }

  /** Returns whether a task of this node may run now. */
  ExecutionGate.Verdict judge(TaskView task, Now now) {
    return gate.judge(ExecutionGate.Request.of(task), node.self, node.roster, now.wallMillis());
  }

  /**
   * Decides whether an action may start now without a task, applying the same rules as for a local
   * order.
   */
  ExecutionGate.Verdict judgeWithoutTask(
      ActionName action, SortedMap<String, String> parameters, boolean parallel) {
    Optional<Reason> readOnly = node.storeMode.waitReason();
    if (readOnly.isPresent()) {
      return new ExecutionGate.Wait(readOnly.get());
    } else if (!node.ledger.mayWrite(node.self)) {
      return new ExecutionGate.Wait(WaitCode.WAIT_NO_MEMBER.reason());
    }
    ExecutionGate.Verdict verdict =
        node.parts.gate().judgeWithoutTask(action, parameters, parallel, node.self, node.roster);
    return verdict instanceof ExecutionGate.Run run
        ? runningActions
            .blockingAction(action, run.order(), parallel)
            .<ExecutionGate.Verdict>map(other ->
                new ExecutionGate.Wait(
                    WaitCode.WAIT_OTHER_ACTION.reason().with("action", other.text())))
            .orElse(verdict)
        : verdict;
  }

  boolean involvesThisNode(TaskView task) {
    return task.target().isEmpty()
        || task.target().get().equals(node.self)
        || (task.creator().equals(node.self) && transfersData(task));
  }

  private static boolean transfersData(TaskView task) {
    return TransferKind.of(task).isPresent() || CommandInput.of(task).isPresent();
  }

  private boolean isRunning(TaskView task) {
    return runningActions.isRunning(task.id().key());
  }
}
