package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.lab.swarm.LedgerComparison;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** V-3, where a scenario expects it: all running nodes converge. */
final class ConvergesAfterFairHeal extends Checker {
  @Override
  public int invariant() {
    return 3;
  }

  /**
   * Runs until the nodes converge. If all faults are healed, then runs every checker on the
   * converged nodes.
   */
  void awaitConvergence(long withinMillis) {
    if (!simulation().runUntil(simulation().swarm()::converged, withinMillis)) {
      reportViolation("not converged after " + Times.text(withinMillis) + ": " + differences());
    } else if (simulation().fullyHealed()) {
      simulation().notifyQuiescence();
    }
  }

  /** Checks that equal nodes have stayed equal. */
  void checkStillConverged() {
    if (simulation().swarm().converged()) {
      simulation().notifyQuiescence();
    } else {
      reportViolation("no longer converged: " + differences());
    }
  }

  /** Describes the first difference between two nodes. */
  private String differences() {
    List<VirtualNode> running = simulation().running();
    for (VirtualNode node : running) {
      VirtualNode first = running.getFirst();
      if (!LedgerComparison.equal(node, first)) {
        return difference(first, node);
      }
    }
    return "nobody differs";
  }

  private String difference(VirtualNode a, VirtualNode b) {
    String names = simulation().nameOf(a) + " and " + simulation().nameOf(b);
    if (a.core().roster().version() != b.core().roster().version()) {
      return names + " have different rosters";
    }
    SortedSet<LogId> logs = new TreeSet<>(a.core().ledger().logs().keySet());
    logs.addAll(b.core().ledger().logs().keySet());
    for (LogId log : logs) {
      LogState one = a.core().ledger().log(log);
      LogState other = b.core().ledger().log(log);
      String prefix = names + ", log " + log.author() + "/" + Integer.toHexString(log.epoch());
      if (one.count() != other.count() || !one.sum().equals(other.sum())) {
        return prefix + ": " + one.held().ranges() + " and " + other.held().ranges();
      } else if (one.signedSeq() != other.signedSeq()) {
        return prefix + ": signed to " + one.signedSeq() + " and to " + other.signedSeq();
      }
    }
    return names + " have the same entries but different task states";
  }
}
