package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.sync.engine.CatchUp;
import io.echofield.swarmkit.core.sync.engine.ClaimLink;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Holds back targeted tasks after this node has found that its log was restored: it may already
 * have finished them in the lost part of the log, which peers will send back (C-19). Not
 * thread-safe; times are monotonic milliseconds.
 */
public final class RestoreGate {
  private static final long NEVER = Long.MAX_VALUE;

  // Set at construction.
  private final NodeContext node;
  private final BacklogGate backlog;

  // In-memory state.
  private boolean mayLackEntries;
  private long firstSyncDeadlineMono;
  private boolean holding;

  public RestoreGate(NodeContext node, BacklogGate backlog) {
    this.node = node;
    this.backlog = backlog;
  }

  /** Takes over the state of the instance that this one replaces. */
  public void resume(RestoreGate earlier) {
    if (!mayLackEntries) {
      mayLackEntries = earlier.mayLackEntries;
      firstSyncDeadlineMono = earlier.firstSyncDeadlineMono;
    }
  }

  /** Call when this node opens an epoch because its log may lack entries that it wrote. */
  public void onPossibleRestore() {
    mayLackEntries = backlog.hasCompetitors();
    firstSyncDeadlineMono =
        node.now.monoMillis() + (node.settings.links().isEmpty() ? 0 : timeoutMillis());
  }

  /** Returns why a task may not start yet. Does not apply to the tasks of this node's rules. */
  public Optional<Reason> waitReason(TaskView task) {
    return holding && !node.ownLog.wroteSinceStart(task.create())
        ? Optional.of(WaitCode.WAIT_RESTORED.reason().withSpan("limit", timeoutMillis()))
        : Optional.empty();
  }

  /** Whether tasks are being held back until the lost part of the log arrives. */
  public boolean isHolding() {
    return holding;
  }

  /** Updates the gate from the state of the links. Returns whether it opened or closed. */
  public boolean update() {
    boolean before = holding;
    if (mayLackEntries) {
      List<CatchUp> links = node.engine.claimLinks().stream().map(ClaimLink::catchUp).toList();
      boolean arriving = backlog.isImporting() || links.stream().anyMatch(CatchUp::isBehind);
      // Even after the wait has timed out, hold tasks back again if a link starts delivering the
      // backlog.
      mayLackEntries =
          arriving
              || links.stream()
                  .noneMatch(link -> link.hasReconciled() && !link.hasMissingEntries());
      holding = mayLackEntries && (arriving || node.now.monoMillis() < firstSyncDeadlineMono);
    }
    return holding != before;
  }

  /** Returns the next timeout at which {@link #update} must run. */
  public long wakeMono(long nowMono) {
    return holding
        ? LongStream.of(firstSyncDeadlineMono, backlog.importDeadlineMono())
            .filter(mono -> mono > nowMono)
            .min()
            .orElse(NEVER)
        : NEVER;
  }

  private long timeoutMillis() {
    return CatchUp.giveUpMillis(node.settings.sync());
  }
}
