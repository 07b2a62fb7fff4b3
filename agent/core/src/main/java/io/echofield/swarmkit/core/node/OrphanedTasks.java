package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.claim.BacklogGate;
import io.echofield.swarmkit.core.node.claim.ClaimPlanner;
import io.echofield.swarmkit.core.node.context.NextStep;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.text.CancelReason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Cancels the tasks that no node can finish because a member was removed (C-20). Only operators do
 * so, since every release accepts their cancels. Not thread-safe.
 */
public final class OrphanedTasks {
  /**
   * Delay per operator before it cancels, so that operators take turns. The first delay also gives
   * {@code swarm replace} time to move the tasks.
   */
  private static final long TURN_MILLIS = 10_000;

  private static final int TURNS_MAX = 6;

  // Set at construction.
  private final NodeContext node;
  private final BacklogGate backlog;
  private final TaskRunner.StepWriter steps;

  // In-memory state.
  private final SortedMap<TaskKey, Long> cancelMonoByTask = new TreeMap<>();

  OrphanedTasks(NodeContext node, BacklogGate backlog, TaskRunner.StepWriter steps) {
    this.node = node;
    this.backlog = backlog;
    this.steps = steps;
  }

  /** Whether this node may have to cancel a task that is targeted at another node. */
  boolean shouldWatch(TaskView task) {
    return mayCancel(task) && (isRemoved(task.target()) || !task.body().after().isEmpty());
  }

  /**
   * Cancels an orphaned task, or waits for this node's turn to do so. Returns {@code defaultStep}
   * for any other task.
   */
  NextStep nextStep(TaskView task, NextStep defaultStep) {
    TaskKey key = task.id().key();
    Long planned = cancelMonoByTask.remove(key);
    Optional<String> reason =
        mayCancel(task) && !mayContinue(task, defaultStep) ? reason(task) : Optional.empty();
    if (reason.isEmpty()) {
      return defaultStep;
    }
    long now = node.now.monoMillis();
    // Wait for any backlog, which may contain a failure that cancelling would hide.
    long mono = planned == null || backlog.mayHaveResultsInTransit() ? now + turnMillis() : planned;
    if (now < mono) {
      cancelMonoByTask.put(key, mono);
      return new NextStep.WaitsUntil(
          WaitCode.WAIT_REFUSED.reason().with("text", reason.get()), mono);
    }
    steps.write(task, new Body.Cancel(task.gen(), reason.get()));
    return new NextStep.Idle();
  }

  void drop(TaskKey key) {
    cancelMonoByTask.remove(key);
  }

  private boolean mayCancel(TaskView task) {
    return !node.roster.revoked().isEmpty()
        && node.ledger.mayWrite(node.self)
        && node.ledger.isOperator(node.self)
        && task.accepted()
        && !task.isSettled()
        && !task.collision()
        && !InternalTasks.isInternal(task);
  }

  /**
   * Whether a task can still make progress. A member keeps a running task until this node would
   * consider a takeover.
   */
  private boolean mayContinue(TaskView task, NextStep defaultStep) {
    boolean leaseEnded =
        waitsFor(defaultStep, WaitCode.WAIT_REFUSED) || waitsFor(defaultStep, WaitCode.WAIT_LABEL);
    return defaultStep instanceof NextStep.Writes
        || defaultStep instanceof NextStep.Starts
        || waitsFor(defaultStep, WaitCode.WAIT_FLOOR)
        || (task.status() == TaskStatus.RUNNING && !isRemoved(task.holder()) && !leaseEnded);
  }

  private static boolean waitsFor(NextStep step, WaitCode code) {
    return step instanceof NextStep.Waits waits && waits.reason().is(code);
  }

  private Optional<String> reason(TaskView task) {

    if (isRemoved(task.target())) {
      return Optional.of(CancelReason.TARGET_REMOVED.text());
    } else if (task.isTaken()
        && isRemoved(task.holder())
        && ClaimPlanner.whyNoTakeover(task).isPresent()) {
      return Optional.of(CancelReason.HOLDER_REMOVED.text());
    } else if (task.target().isEmpty() && isFromRemovedMember(task)) {
      // A targeted task is refused by its target instead.
      return Optional.of(CancelReason.AUTHOR_REMOVED.text());
    }
    if (task.isTaken()) {
      return Optional.empty();
    }
    return task.prerequisite()
        .flatMap(after -> node.ledger.task(after.key()))
        .filter(this::isLost)
        .map(earlier -> CancelReason.EARLIER_LOST.text());
  }

  /** Whether a task has not succeeded, and neither a retry nor a reopen can change that. */
  private boolean isLost(TaskView task) {
    return task.status() != TaskStatus.DONE
        && (task.isSettled() || !task.accepted())
        && (isRemoved(task.target())
            || isFromRemovedMember(task)
            || CancelReason.read(task.reason()) == CancelReason.EARLIER_LOST);
  }

  private boolean isFromRemovedMember(TaskView task) {
    return Stream.of(task.creator(), task.specEntry().author())
        .anyMatch(
            key -> node.roster.revoked().containsKey(key) && node.roster.lostMember(key).isEmpty());
  }

  private boolean isRemoved(Optional<Author> author) {
    return author.filter(key -> node.roster.revoked().containsKey(key)).isPresent();
  }

  private long turnMillis() {
    long precedingOperators =
        node.board.presentPeers(node.now.wallMillis()).stream()
            .filter(peer -> peer.compareTo(node.self) < 0 && node.ledger.isOperator(peer))
            .count();
    return TURN_MILLIS * Math.min(1 + precedingOperators, TURNS_MAX);
  }
}
