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
  private boolean doubted;
  private long firstSyncByMono;
  private boolean holding;

  public RestoreGate(NodeContext node, BacklogGate backlog) {
    this.node = node;
    this.backlog = backlog;
  }

  /** Takes over the state of the instance that this one replaces. */
  public void resume(RestoreGate earlier) {
    if (!doubted) {
      doubted = earlier.doubted;
      firstSyncByMono = earlier.firstSyncByMono;
    }
  }

  /** Call when this node opens an epoch because its log may lack entries that it wrote. */
  public void doubt() {
    doubted = backlog.hasRivals();
    firstSyncByMono = node.now.monoMillis() + (node.settings.links().isEmpty() ? 0 : limitMillis());
  }

  /** Returns why a task may not start yet. Does not apply to the tasks of this node's rules. */
  public Optional<Reason> holds(TaskView task) {
    return holding && !node.own.wroteSinceStart(task.create())
        ? Optional.of(WaitCode.WAIT_RESTORED.reason().withSpan("limit", limitMillis()))
        : Optional.empty();
  }

  /** Whether tasks are being held back until the lost part of the log arrives. */
  public boolean isHolding() {
    return holding;
  }

  /** Updates the gate from the state of the links. Returns whether it opened or closed. */
  public boolean update() {
    boolean before = holding;
    if (doubted) {
      List<CatchUp> links = node.engine.claimLinks().stream().map(ClaimLink::catchUp).toList();
      boolean arriving = backlog.readsFile() || links.stream().anyMatch(CatchUp::behind);
      // A node that gave up waiting still holds its tasks when a link brings the backlog later.
      doubted = arriving || links.stream().noneMatch(link -> link.compared() && !link.lacks());
      holding = doubted && (arriving || node.now.monoMillis() < firstSyncByMono);
    }
    return holding != before;
  }

  /** Returns when {@link #update} has something to do although nothing arrives. */
  public long wakeMono(long nowMono) {
    return holding
        ? LongStream.of(firstSyncByMono, backlog.fileUntilMono())
            .filter(mono -> mono > nowMono)
            .min()
            .orElse(NEVER)
        : NEVER;
  }

  private long limitMillis() {
    return CatchUp.giveUpMillis(node.settings.sync());
  }
}
