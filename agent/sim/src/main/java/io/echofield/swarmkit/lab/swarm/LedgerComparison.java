package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import java.util.Iterator;

/** Compares the ledgers of running nodes. */
public final class LedgerComparison {
  private LedgerComparison() {}

  /** Whether two running nodes have equal ledgers, logs, head signatures and roster versions. */
  public static boolean equal(VirtualNode one, VirtualNode other) {
    Ledger ledger = one.core().ledger();
    Ledger others = other.core().ledger();
    if (!ledger.live().equals(others.live())
        || ledger.logs().size() != others.logs().size()
        || one.core().roster().version() != other.core().roster().version()) {
      return false;
    }
    Iterator<LogState> logs = others.logs().values().iterator();
    return ledger.logs().values().stream().allMatch(log -> equal(log, logs.next()))
        && ledger.index().hash().equals(others.index().hash());
  }

  private static boolean equal(LogState one, LogState other) {
    return one.log().equals(other.log())
        && one.count() == other.count()
        && one.sum().equals(other.sum())
        && one.signedSeq() == other.signedSeq();
  }

  /** Returns, as text, the ledger state on which all nodes must converge. */
  static String text(Ledger ledger) {
    StringBuilder state = new StringBuilder(ledger.index().hash().hex());
    state.append(' ').append(ledger.live());
    for (LogState log : ledger.logs().values()) {
      state.append('\n').append(log.log()).append(' ').append(log.held().ranges());
      state.append(' ').append(log.count()).append(' ').append(log.sum());
      state.append(' ').append(log.signedSeq());
    }
    return state.toString();
  }
}
