package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.claim.BacklogGate;
import io.echofield.swarmkit.core.node.context.NextStep;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.sync.engine.CatchUp;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a node whose store was damaged from running a task a second time (C-23). While entries of
 * its own are missing, any task that it knew before the damage may have run. Sequence numbers
 * decide which tasks those are, so clocks do not matter. Confined to the driver thread.
 */
final class LostResults {
  private final NodeContext node;
  private final BacklogGate backlog;

  LostResults(NodeContext node, BacklogGate backlog) {
    this.node = node;
    this.backlog = backlog;
  }

  /** Returns the planned step, unless it starts or fails a task whose result may be lost. */
  NextStep nextStep(TaskView task, NextStep planned, boolean isRunning) {
    Optional<Body.Life> attempt = attemptOf(planned);
    if (attempt.isEmpty()
        || node.headsAtLoss
            .filter(heads -> lacksOwnEntries(heads) && wasKnown(task, heads))
            .isEmpty()) {
      return planned;
    } else if (isRunning) {
      return new NextStep.Idle();
    } else if (backlog.mayHaveResultsInTransit()) {
      return new NextStep.Waits(
          WaitCode.WAIT_RESTORED
              .reason()
              .withSpan("limit", CatchUp.giveUpMillis(node.settings.sync())));
    }
    return new NextStep.Writes(TaskSteps.resultLost(attempt.get()));
  }

  private static Optional<Body.Life> attemptOf(NextStep step) {
    if (step instanceof NextStep.Starts starts) {
      return Optional.of(starts.life());
    }
    return step instanceof NextStep.Writes writes && writes.life().phase().isStarted()
        ? Optional.of(writes.life())
        : Optional.empty();
  }

  private boolean lacksOwnEntries(Map<LogId, Long> heads) {
    return Stream.concat(
            heads.keySet().stream().map(node.ledger::log),
            LogState.of(node.self, node.ledger.logs()).stream())
        .filter(log -> isEarlierOwnLog(log.log()))
        .anyMatch(
            log -> log.held().prefix() < Math.max(log.maxSeq(), heads.getOrDefault(log.log(), 0L)));
  }

  /** Whether all entries that order a task's next attempt are from before the damage. */
  private boolean wasKnown(TaskView task, Map<LogId, Long> heads) {
    return node.ledger.reader().live(task.id().key()).stream()
        .map(StoredEntry::entry)
        .filter(entry -> ordersAttempt(entry, task))
        .allMatch(entry ->
            isEarlierOwnLog(entry.log()) || entry.seq() <= heads.getOrDefault(entry.log(), 0L));
  }

  /** Whether an entry creates, retries or reopens a task. */
  private boolean ordersAttempt(Entry entry, TaskView task) {
    if (entry.body() instanceof Body.Reopen reopen) {
      return reopen.gen() == task.gen() && node.ledger.mayManage(entry.author(), task);
    }
    boolean wasRetried = task.spec().attemptsMax() > task.body().spec().attemptsMax();
    return entry.equals(task.create()) || (wasRetried && entry.equals(task.specEntry()));
  }

  private boolean isEarlierOwnLog(LogId log) {
    return log.author().equals(node.self) && !log.equals(node.ownLog.id());
  }
}
