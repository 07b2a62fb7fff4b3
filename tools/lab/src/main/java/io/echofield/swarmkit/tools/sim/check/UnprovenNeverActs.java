package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskFold;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.Optional;

/**
 * V-16: an entry without its author's valid signature, or one that its author may not write, is
 * neither executed nor changes a task. That includes what a member wrote after its removal.
 */
final class UnprovenNeverActs extends Checker {
  @Override
  public int invariant() {
    return 16;
  }

  @Override
  public void onJobStart(VirtualNode node, Job.RunAction job) {
    GroundTruth truth = new GroundTruth(simulation(), node);
    Optional<StoredEntry> create =
        node.store().reader().byPrefix(job.task().bytes(), 1).stream().findFirst();
    boolean authorised =
        create
            .filter(stored -> stored.entry().body() instanceof Body.Create)
            .filter(stored -> truth.isAccepted(stored.entry()))
            .filter(truth::hasValidSignature)
            .isPresent();
    if (!authorised) {
      reportViolation(node, "ran task " + job.task() + ", which no member signed");
    } else if (truth.isRemoved(node.author())) {
      reportViolation(node, "ran task " + job.task() + " after learning of its own removal");
    }
  }

  @Override
  public void onQuiescence() {
    for (VirtualNode node : simulation().running()) {
      compare(node);
      return;
    }
  }

  private void compare(VirtualNode node) {
    TaskFold fold = new TaskFold(simulation().swarm().parts().hash());
    GroundTruth truth = new GroundTruth(simulation(), node);
    LedgerReader all = node.store().reader();
    for (TaskKey key : WrittenTasks.of(all)) {
      Optional<TaskView> actual = node.core().ledger().task(key);
      Optional<TaskView> expected = fold.fold(all.history(key, 0, Integer.MAX_VALUE), truth);
      if (!actual.map(fold::canonical).equals(expected.map(fold::canonical))) {
        reportViolation(
            node, "task " + key + " has a state that does not match its signed entries");
        return;
      }
    }
  }
}
