package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.link.LinkThread;
import java.util.IdentityHashMap;
import java.util.List;

/** Decides which open transfers may run on this node. Not thread-safe. */
final class TransferGate {
  /** Interval at which running transfers are re-evaluated, to notice a pause or expiry. */
  static final long EVALUATE_INTERVAL_MILLIS = 2_000;

  private final FeatureContext node;
  private final TransferResults results;
  private final Author self;
  private final IdentityHashMap<TaskView, ExecutionGate.Verdict> verdicts = new IdentityHashMap<>();
  private long nextGateCheckMillis = Long.MIN_VALUE;

  TransferGate(FeatureContext node, TransferResults results) {
    this.node = node;
    this.results = results;
    this.self = node.signer().author();
  }

  /** Returns the transfers that may run, and ends those that never will. */
  List<Transfer> admit(List<Transfer> all, long wallMillis) {
    refreshVerdicts(all);
    return all.stream().filter(one -> isAllowed(one, wallMillis)).toList();
  }

  /** Whether the decision about a transfer can change although its task does not. */
  boolean needsPolling(Transfer transfer, long wallMillis) {
    return endsHere(transfer) || (transfer.isRunning() && !isExpired(node, transfer, wallMillis));
  }

  /** Whether a transfer is running, and this node must end its task. */
  private boolean endsHere(Transfer transfer) {
    return transfer.isRunning() && !transfer.isInput() && transfer.target().equals(self);
  }

  /**
   * Refreshes the execution gate's verdicts. The target checks for itself, because any member can
   * write RUNNING in another's name.
   */
  private void refreshVerdicts(List<Transfer> all) {
    if (LinkThread.monoMillis() >= nextGateCheckMillis || all.size() <= NodeClient.SLICE_TASKS) {
      nextGateCheckMillis = LinkThread.monoMillis() + EVALUATE_INTERVAL_MILLIS;
      verdicts.clear();
    }
    node.client()
        .forEachSlice(
            all.stream()
                .filter(this::endsHere)
                .map(Transfer::task)
                .filter(task -> !verdicts.containsKey(task))
                .toList(),
            (core, slice) -> slice.forEach(task -> verdicts.put(task, core.judge(task))));
  }

  private boolean isAllowed(Transfer transfer, long wallMillis) {
    if (transfer.isInput() || !transfer.target().equals(self)) {
      return !isExpired(node, transfer, wallMillis);
    } else if (!transfer.isRunning()) {
      return transfer.kind() == TransferKind.PUT;
    }
    ExecutionGate.Verdict verdict = verdicts.get(transfer.task());
    if (verdict instanceof ExecutionGate.Refuse refusal) {
      results.fail(transfer, refusal.reason());
    }
    return verdict instanceof ExecutionGate.Run;
  }

  /**
   * Whether a transfer has expired. Asks the core, which knows whether this machine's clock is
   * ahead of the creator's.
   */
  static boolean isExpired(FeatureContext node, Transfer transfer, long wallMillis) {
    return transfer.isExpired(wallMillis)
        && (transfer.task().creator().equals(node.signer().author())
            || node.client().query(core -> core.isExpired(transfer.task(), wallMillis)));
  }
}
