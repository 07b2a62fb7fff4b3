package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import java.util.Optional;

/**
 * V-8: a cancelled task stays cancelled in its generation, unless it turns out that it was done.
 */
final class CancelStays extends TaskWatch {
  @Override
  public int invariant() {
    return 8;
  }

  @Override
  void onChange(VirtualNode node, TaskView before, Optional<TaskView> after) {
    boolean stays =
        after.filter(view -> view.gen() > before.gen() || isCancelledOrDone(view)).isPresent();
    if (before.status() == TaskStatus.CANCELLED && !stays) {
      String now = after.map(view -> view.status().word()).orElse("no longer");
      reportViolation(node, "a cancelled task changed to " + now);
    }
  }

  private static boolean isCancelledOrDone(TaskView view) {
    return view.status() == TaskStatus.CANCELLED || view.status() == TaskStatus.DONE;
  }
}
