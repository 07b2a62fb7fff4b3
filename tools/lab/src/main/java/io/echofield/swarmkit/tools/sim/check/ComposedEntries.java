package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Entries that nodes composed since their start and have not written yet. A duplicate node may
 * compose the very same entry, and a node that crashes before writing one may receive it from its
 * duplicate later: then it is not the writer.
 */
final class ComposedEntries {
  private final Map<Integer, Set<EntryId>> byNode = new HashMap<>();

  void add(VirtualNode node, Entry entry) {
    byNode.computeIfAbsent(node.number(), number -> new HashSet<>()).add(entry.id());
  }

  /**
   * Discards a node's unwritten entries when its process ends or an outcome is committed. They will
   * never be written, for example because the disk was full.
   */
  void discard(VirtualNode node) {
    byNode.remove(node.number());
  }

  /**
   * Called when an entry is written: returns whether this process of the node composed it; true
   * only once.
   */
  boolean removeIfComposed(VirtualNode node, Entry entry) {
    Set<EntryId> own = byNode.get(node.number());
    return own != null && entry.author().equals(node.author()) && own.remove(entry.id());
  }
}
