package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.lab.swarm.MemoryStore;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * V-2: a node that receives the same entries in another order, some of them twice, ends with the
 * same state.
 */
final class MergeOrderDoesNotMatter extends Checker {
  @Override
  public int invariant() {
    return 2;
  }

  @Override
  public void onQuiescence() {
    for (VirtualNode node : simulation().running()) {
      checkShuffledMerge(node);
      return;
    }
  }

  private void checkShuffledMerge(VirtualNode node) {
    SwarmParts parts = simulation().swarm().parts();
    RosterState roster = parts.roster(node.keys());
    Ledger rebuilt =
        new Ledger(
            parts.hash(),
            roster,
            new MemoryStore().reader(),
            List.of(),
            LiveDigest.EMPTY,
            0,
            Floor.NONE);
    List<StoredEntry> entries =
        new ArrayList<>(node.store().reader().arrivals(0, Integer.MAX_VALUE));
    SplittableRandom random = new SplittableRandom(simulation().swarm().settings().seed());
    for (int i = entries.size() - 1; i > 0; i--) {
      int j = random.nextInt(i + 1);
      StoredEntry moved = entries.get(i);
      entries.set(i, entries.get(j));
      entries.set(j, moved);
      if (random.nextInt(4) == 0) {
        rebuilt.merge(moved.entry());
      }
    }
    entries.forEach(stored -> rebuilt.merge(stored.entry()));
    Ledger original = node.core().ledger();
    if (!rebuilt.live().equals(original.live())) {
      reportViolation(node, "the live set depends on the merge order");
    } else if (!rebuilt.index().hash().equals(original.index().hash())) {
      reportViolation(node, "the task states depend on the merge order");
    }
  }
}
