package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import java.util.Optional;

/** V-7: a finished task stays finished until it is reopened. */
final class DoneStays extends TaskWatch {
  @Override
  public int invariant() {
    return 7;
  }

  @Override
  void onChange(VirtualNode node, TaskView before, Optional<TaskView> after) {
    boolean stays =
        after
            .filter(view -> view.gen() > before.gen() || view.status() == TaskStatus.DONE)
            .isPresent();
    if (before.status() == TaskStatus.DONE && !stays) {
      String now = after.map(view -> view.status().word()).orElse("no longer");
      reportViolation(node, "a finished task changed to " + now);
    }
  }
}
