package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * V-5: no author uses a sequence number twice in one incarnation of its store, nor after a restore
 * that the folder reveals; and if two entries have the same number, both are kept.
 */
final class NoDoubleSeq extends Checker {
  private record LogPosition(int node, int incarnation, LogId log, long seq) {}

  private final Map<LogPosition, EntryId> entryByPosition = new HashMap<>();
  private final Map<Integer, Integer> incarnations = new HashMap<>();
  private final ComposedEntries composed = new ComposedEntries();
  private final Set<EntryId> durableEntries = new HashSet<>();

  @Override
  public int invariant() {
    return 5;
  }

  @Override
  public void onCompose(VirtualNode node, Entry entry) {
    composed.add(node, entry);
  }

  @Override
  public void onProcessEnd(VirtualNode node) {
    composed.discard(node);
  }

  @Override
  public void onRestore(VirtualNode node, boolean shown) {
    if (!shown) {
      incarnations.merge(node.number(), 1, Integer::sum);
    }
    durableEntries.removeIf(id ->
        simulation().nodes().values().stream().noneMatch(n -> n.store().reader().contains(id)));
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    for (Write write : outcome.writes()) {
      if (write instanceof Write.Append append) {
        checkWrite(node, append.stored().entry());
      }
    }
    composed.discard(node);
  }

  private void checkWrite(VirtualNode node, Entry entry) {
    if (!composed.removeIfComposed(node, entry)) {
      return;
    }
    durableEntries.add(entry.id());
    int incarnation = incarnations.getOrDefault(node.number(), 0);
    EntryId before =
        entryByPosition.put(
            new LogPosition(node.number(), incarnation, entry.log(), entry.seq()), entry.id());
    if (before != null && !before.equals(entry.id())) {
      reportViolation(
          node, "wrote seq " + entry.seq() + " of epoch " + entry.log().epoch() + " twice");
    }
  }

  @Override
  public void onQuiescence() {
    for (VirtualNode node : simulation().running()) {
      for (EntryId id : durableEntries) {
        if (!node.store().reader().contains(id)) {
          reportViolation(
              node, "a written entry is missing; its sequence number may have been reused");
          return;
        }
      }
    }
  }
}
