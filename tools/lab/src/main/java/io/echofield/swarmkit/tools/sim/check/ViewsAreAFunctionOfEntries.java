package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/** V-1: nodes with equal entries and rosters always have equal task states and fingerprints. */
final class ViewsAreAFunctionOfEntries extends Checker {
  /** Checks after this many statements, and in the end. */
  private static final int STATEMENTS_PER_CHECK = 8;

  private int statements;

  @Override
  public int invariant() {
    return 1;
  }

  @Override
  public void afterStatement() {
    if (++statements % STATEMENTS_PER_CHECK == 0) {
      compare();
    }
  }

  @Override
  public void onQuiescence() {
    compare();
  }

  @Override
  public void onEnd() {
    compare();
  }

  private void compare() {
    Map<Long, VirtualNode> byEntries = new HashMap<>();
    for (VirtualNode node : simulation().running()) {
      VirtualNode other = byEntries.putIfAbsent(summary(node), node);
      if (other != null && sameEntries(node, other)) {
        compare(node.core().ledger(), other.core().ledger(), node, other);
      }
    }
  }

  private void compare(Ledger a, Ledger b, VirtualNode node, VirtualNode other) {
    if (!a.live().equals(b.live())) {
      reportViolation(
          node,
          "holds the same entries as "
              + simulation().nameOf(other)
              + " but has a different live set");
    } else if (!a.index().hash().equals(b.index().hash())) {
      reportViolation(
          node,
          "holds the same entries as "
              + simulation().nameOf(other)
              + " but has different task states");
    }
  }

  private static long summary(VirtualNode node) {
    long summary = node.core().roster().version();
    for (LogState log : node.core().ledger().logs().values()) {
      summary = summary * 1_000_003 + log.log().hashCode();
      summary = summary * 1_000_003 + log.count();
      summary = summary * 1_000_003 + log.sum().hashCode();
    }
    return summary;
  }

  private static boolean sameEntries(VirtualNode node, VirtualNode other) {
    Ledger a = node.core().ledger();
    Ledger b = other.core().ledger();
    if (a.logs().size() != b.logs().size()
        || node.core().roster().version() != other.core().roster().version()) {
      return false;
    }
    Iterator<LogState> others = b.logs().values().iterator();
    for (LogState log : a.logs().values()) {
      LogState otherLog = others.next();
      if (!log.log().equals(otherLog.log())
          || log.count() != otherLog.count()
          || !log.sum().equals(otherLog.sum())) {
        return false;
      }
    }
    return true;
  }
}
