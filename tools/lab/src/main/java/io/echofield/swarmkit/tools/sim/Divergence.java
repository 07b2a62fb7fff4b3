package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures how much the nodes' sets of entries differ.
 *
 * <p>Never asks a ledger for its hash. Computing it early changes when the node sends it, so
 * observing a run would change the run. Reads entries only from logs in which nodes differ, once
 * for each state of such a log, and only if one of these states is new since the last measurement.
 */
final class Divergence {
  private SortedMap<LogId, Union> unionByLog = new TreeMap<>();

  /**
   * The result of comparing the nodes' entries.
   *
   * @param ledgers number of different sets of entries
   * @param missing entries that a node lacks and another one stores, summed over all nodes
   */
  record Result(int ledgers, long missing) {}

  /** Identifies a set of entries, of one log or of all: equal for equal sets. */
  private record State(long count, IdSum sum) {
    static final State NONE = new State(0, IdSum.ZERO);

    static State of(LogState log) {
      return new State(log.count(), log.sum());
    }

    State plus(State other) {
      return new State(count + other.count, sum.plus(other.sum));
    }
  }

  /** The size of the union of all nodes' copies of a log. */
  private record Union(Set<State> states, long count) {}

  /** Measures the divergence of the given nodes, which must all be running. */
  Result measure(List<VirtualNode> nodes) {
    SortedMap<LogId, Map<State, LedgerReader>> logs = new TreeMap<>();
    Set<State> ledgers = new HashSet<>();
    long held = 0;
    for (VirtualNode node : nodes) {
      LedgerReader reader = node.core().ledger().reader();
      State ledger = State.NONE;
      for (LogState log : node.core().ledger().logs().values()) {
        State state = State.of(log);
        logs.computeIfAbsent(log.log(), id -> new HashMap<>()).putIfAbsent(state, reader);
        ledger = ledger.plus(state);
      }
      ledgers.add(ledger);
      held += ledger.count();
    }
    SortedMap<LogId, Union> now = new TreeMap<>();
    logs.forEach((log, states) -> now.put(log, union(log, states)));
    unionByLog = now;
    long all = now.values().stream().mapToLong(Union::count).sum();
    return new Result(ledgers.size(), all * nodes.size() - held);
  }

  private Union union(LogId log, Map<State, LedgerReader> states) {
    Union before = unionByLog.get(log);
    return before != null && before.states().equals(states.keySet())
        ? before
        : new Union(Set.copyOf(states.keySet()), entries(log, states));
  }

  private static long entries(LogId log, Map<State, LedgerReader> states) {
    if (states.size() == 1) {
      return states.keySet().iterator().next().count();
    }
    Set<EntryId> ids = new HashSet<>();
    for (LedgerReader reader : states.values()) {
      reader.log(log, 1, Long.MAX_VALUE, Integer.MAX_VALUE).stream()
          .map(stored -> stored.entry().id())
          .forEach(ids::add);
    }
    return ids.size();
  }
}
