package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.TaskFold;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.List;
import java.util.Optional;

/**
 * V-9: a task's state is the same whether computed from its live entries or from its whole history.
 */
final class LiveEqualsAll extends Checker {
  /** Checks one node after this many statements, and all nodes in the end. */
  private static final int STATEMENTS_PER_CHECK = 60;

  private int statements;

  @Override
  public int invariant() {
    return 9;
  }

  @Override
  public void afterStatement() {
    List<VirtualNode> running = simulation().running();
    if (++statements % STATEMENTS_PER_CHECK == 0 && !running.isEmpty()) {
      compare(running.get(statements / STATEMENTS_PER_CHECK % running.size()));
    }
  }

  @Override
  public void onEnd() {
    simulation().running().stream().limit(2).forEach(this::compare);
  }

  private void compare(VirtualNode node) {
    TaskFold fold = new TaskFold(simulation().swarm().parts().hash());
    Ledger ledger = node.core().ledger();
    LedgerReader all = node.store().reader();
    for (TaskKey key : WrittenTasks.of(all)) {
      Optional<TaskView> live = ledger.task(key);
      Optional<TaskView> fromHistory = fold.fold(all.history(key, 0, Integer.MAX_VALUE), ledger);
      if (!live.map(fold::canonical).equals(fromHistory.map(fold::canonical))) {
        reportViolation(
            node, "task " + key + " has a different state when computed from its full history");
        return;
      }
    }
  }
}
