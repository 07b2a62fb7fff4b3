package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;

/**
 * V-17: an entry of another swarm is never verified or executed in this one, and every entry has
 * the ID that this swarm computes from its bytes.
 */
final class ForeignNeverCounts extends Checker {
  @Override
  public int invariant() {
    return 17;
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    for (Write write : outcome.writes()) {
      if (write instanceof Write.Append append) {
        checkStored(node, append.stored().entry(), append.stored().signatureValid());
      }
    }
  }

  private void checkStored(VirtualNode node, Entry entry, boolean verified) {
    EntryId id = simulation().swarm().parts().hash().entryId(entry.canonical());
    if (!id.equals(entry.id())) {
      reportViolation(
          node, "stored an entry with the ID " + entry.id() + ", which does not match its content");
    } else if (verified && isForeign(entry.canonical())) {
      reportViolation(node, "accepted the signature on an entry of another swarm");
    }
  }

  @Override
  public void onJobStart(VirtualNode node, Job.RunAction job) {
    boolean foreign =
        node.store().reader().byPrefix(job.task().bytes(), 1).stream()
            .anyMatch(stored -> isForeign(stored.entry().canonical()));
    if (foreign) {
      reportViolation(node, "ran a task of another swarm");
    }
  }

  private boolean isForeign(Bytes canonical) {
    return simulation().attacker().foreign().contains(canonical);
  }
}
