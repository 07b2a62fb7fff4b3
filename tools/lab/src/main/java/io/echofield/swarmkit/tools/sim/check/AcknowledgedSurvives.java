package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * V-4: an acknowledged command is durable on its node from then on, and in the end on all nodes.
 *
 * <p>This excludes entries that were only on a store which was replaced by an older copy.
 */
final class AcknowledgedSurvives extends Checker {
  private final SortedMap<EntryId, VirtualNode> holderByAcknowledgedEntry = new TreeMap<>();
  private List<EntryId> lastCommittedEntries = List.of();
  private VirtualNode committer;

  @Override
  public int invariant() {
    return 4;
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    committer = node;
    lastCommittedEntries = new ArrayList<>();
    if (!outcome.replies().isEmpty()) {
      for (Write write : outcome.writes()) {
        if (write instanceof Write.Append append
            && append.stored().entry().author().equals(node.author())) {
          lastCommittedEntries.add(append.stored().entry().id());
        }
      }
    }
  }

  @Override
  public void onTaskAccepted(VirtualNode node, TaskId task) {
    if (node.store().reader().byPrefix(task.bytes(), 1).isEmpty()) {
      reportViolation(node, "acknowledged task " + task + ", which is not on its disk");
    } else if (node.equals(committer)) {
      lastCommittedEntries.forEach(id -> holderByAcknowledgedEntry.put(id, node));
    }
  }

  @Override
  public void onProcessStart(VirtualNode node) {
    holderByAcknowledgedEntry.forEach((id, author) -> {
      if (author.equals(node) && !node.store().reader().contains(id)) {
        reportViolation(node, "started without entry " + id + ", which it had acknowledged");
      }
    });
  }

  @Override
  public void onRestore(VirtualNode node, boolean shown) {
    for (EntryId id : List.copyOf(holderByAcknowledgedEntry.keySet())) {
      boolean own =
          node.equals(holderByAcknowledgedEntry.get(id)) && !node.store().reader().contains(id);
      if (simulation().nodes().values().stream().noneMatch(n -> n.store().reader().contains(id))) {
        holderByAcknowledgedEntry.remove(id);
      } else if (own) {
        holderByAcknowledgedEntry.put(id, anyHolder(id));
      }
    }
  }

  private VirtualNode anyHolder(EntryId id) {
    return simulation().nodes().values().stream()
        .filter(node -> node.store().reader().contains(id))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void onQuiescence() {
    for (VirtualNode node : simulation().running()) {
      for (EntryId id : holderByAcknowledgedEntry.keySet()) {
        if (!node.store().reader().contains(id)) {
          reportViolation(node, "does not hold entry " + id + ", which was acknowledged");
          return;
        }
      }
    }
  }
}
