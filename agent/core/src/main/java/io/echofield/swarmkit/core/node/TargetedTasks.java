package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.claim.BacklogGate;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NextStep;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.Optional;

/**
 * Decides the next step of a task that is targeted at this node. Only this node's steps apply to
 * such a task, so it needs no claim and goes from OPEN to RUNNING directly.
 *
 * <p>If a task is RUNNING, but not in this process, its attempt failed with an unknown outcome.
 * Stateless, and confined to the driver thread.
 */
final class TargetedTasks {
  /**
   * How long a new task may arrive ahead of a roster update before any beacon announces that
   * update.
   */
  private static final long ROSTER_LAG_MILLIS = 3_000;

  private final NodeContext node;
  private final ExecutionGate gate;
  private final RepairRecorder repairs;
  private final BacklogGate backlog;

  TargetedTasks(NodeContext node, ExecutionGate gate, RepairRecorder repairs, BacklogGate backlog) {
    this.node = node;
    this.gate = gate;
    this.repairs = repairs;
    this.backlog = backlog;
  }

  /**
   * Decides the next step of a task that is unsettled, accepted and waits for no other task.
   *
   * @param slotFree whether no action runs here that this one must wait for
   * @param isRunning whether this task's action runs here
   */
  NextStep nextStep(TaskView task, boolean slotFree, boolean isRunning, Now now) {
    if (repairs.healer().isOrphan(task.id().key())) {
      // The next health cycle cancels this task. Without its rule, no limits would apply to it.
      return new NextStep.Idle();
    }
    Optional<Episode> episode = repairs.episode(task);
    if (task.status() == TaskStatus.RUNNING) {
      return isRunning || episode.filter(rule -> repairs.isVerifying(rule, now)).isPresent()
          ? new NextStep.Idle()
          : new NextStep.Writes(TaskSteps.interrupted(task));
    }
    Optional<String> stale = staleEpochReason(task);
    if (stale.isPresent()) {
      return refuse(task, stale.get());
    }
    if (!slotFree) {
      return new NextStep.WaitsForOtherAction(Long.MAX_VALUE);
    }
    ExecutionGate.Request request =
        episode
            .map(rule -> ExecutionGate.Request.step(task, rule.rule().name(), rule.action()))
            .orElseGet(() -> ExecutionGate.Request.of(task));
    ExecutionGate.Verdict verdict = gate.judge(request, node.self, node.roster, now.wallMillis());
    // Report first the wait reasons that an operator can resolve.
    if (verdict instanceof ExecutionGate.Wait wait) {
      return wait.reason().is(WaitCode.WAIT_APPROVAL)
          ? new NextStep.WaitsForApproval(wait.reason(), request.action())
          : new NextStep.Waits(wait.reason());
    }
    Optional<NextStep> early = episode.flatMap(rule -> repairs.waitStepUntilDue(rule, now));
    if (early.isPresent()) {
      return early.get();
    }
    if (verdict instanceof ExecutionGate.Run run) {
      return episode
          .flatMap(rule -> repairs.waitStep(rule, run.dryRun(), now))
          .orElseGet(() -> start(request, run, episode, now));
    }
    if (mayGainRights(task.creator(), task, now)
        || mayGainRights(task.specEntry().author(), task, now)) {
      return new NextStep.WaitsUntil(
          WaitCode.WAIT_ROSTER.reason(), now.monoMillis() + TaskRunner.RECHECK_INTERVAL_MILLIS);
    }
    episode.ifPresent(rule -> repairs.onActionRefused(rule, now));
    return refuse(task, ((ExecutionGate.Refuse) verdict).reason());
  }

  /**
   * Whether a roster update that makes the author an operator may still be in transit. If so, the
   * task waits, because a refusal is final.
   */
  private boolean mayGainRights(Author author, TaskView task, Now now) {
    return !author.equals(node.self)
        && node.roster
            .member(author)
            .filter(one -> !one.hasCapability(Capability.OPERATOR))
            .isPresent()
        && (Math.abs(now.wallMillis() - task.specEntry().hlc().wallMillis()) < ROSTER_LAG_MILLIS
            || backlog.hasNewerRoster(author)
            || backlog.mayHaveResultsInTransit());
  }

  private NextStep start(
      ExecutionGate.Request request, ExecutionGate.Run run, Optional<Episode> episode, Now now) {
    Optional<Body.Life> life = TaskSteps.start(request.task(), node.self);
    if (life.isEmpty()) {
      return new NextStep.Waits(WaitCode.WAIT_TERMS_USED.reason());
    }
    episode.ifPresent(rule -> repairs.onActionStarted(rule, run.dryRun(), now));
    return new NextStep.Starts(life.get(), request.action(), run);
  }

  /** Returns why a task is out of date: it may have run before this node's log was restored. */
  private Optional<String> staleEpochReason(TaskView task) {
    int epoch = node.ownLog.id().epoch();
    int targetEpoch = task.body().targetEpoch();
    return targetEpoch == 0 || targetEpoch == epoch
        ? Optional.empty()
        : Optional.of(FailureText.staleEpoch(targetEpoch, epoch));
  }

  /** Uses up the remaining attempts, so that the refusal is final. */
  private static NextStep refuse(TaskView task, String reason) {
    String truncated = Utf8.clip(reason, Body.REASON_BYTES_MAX);
    return TaskSteps.refuse(task, truncated)
        .<NextStep>map(NextStep.Writes::new)
        .orElseGet(
            () -> new NextStep.Waits(WaitCode.WAIT_REFUSED.reason().with("text", truncated)));
  }
}
