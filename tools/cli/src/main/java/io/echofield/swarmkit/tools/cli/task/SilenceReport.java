package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskShow.Machine;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reports on standard error when an awaited machine becomes unreachable, and when it is back. */
public final class SilenceReport {
  private final Globals globals;
  private final Runnable clearProgress;
  private final Set<String> seenNodes = new HashSet<>();
  private final Set<String> silentNodes = new HashSet<>();
  private boolean hasReported;

  /** Creates a report that runs {@code clearProgress} before printing each line. */
  public SilenceReport(Globals globals, Runnable clearProgress) {
    this.globals = globals;
    this.clearProgress = clearProgress;
  }

  /** Prints a line if the node's reachability has changed. */
  public void update(String node, boolean reachable) {
    if (reachable ? silentNodes.remove(node) : silentNodes.add(node)) {
      hasReported = true;
      clearProgress.run();
      HintPrinter.warn(globals, node + (reachable ? " is back" : " is silent; waiting for it"));
    }
  }

  /**
   * Updates all machines of a group. Skips those that were offline from the start, since a group
   * does not wait for them.
   */
  void update(List<Machine> machines) {
    for (Machine one : machines) {
      // The end of a task may arrive before its machine's beacon.
      if (one.reachable() || one.status().isDoneOrFailed()) {
        seenNodes.add(one.node());
        update(one.node(), true);
      } else if (GroupProgress.isOpen(one)
          && !one.carried().orElse(false)
          && (seenNodes.contains(one.node()) || one.status() != ReportedStatus.WAITING)) {
        update(one.node(), false);
      }
    }
  }

  boolean isSilent(String node) {
    return silentNodes.contains(node);
  }

  boolean hasReported() {
    return hasReported;
  }
}
