package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.Trust;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Simulation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The true permissions of each author, derived from the simulation and the removals on a node's
 * disk rather than from the node's own state.
 */
final class GroundTruth implements Trust {
  private final Simulation simulation;

  private final VirtualNode node;
  private final SortedMap<Author, List<Body.RosterItem.Head>> headsByRemovedAuthor =
      new TreeMap<>();

  GroundTruth(Simulation simulation, VirtualNode node) {
    this.simulation = simulation;
    this.node = node;
    List<Body.RosterItem> held =
        simulation.removals().stream()
            .filter(entry -> node.store().reader().contains(entry.id()))
            .map(entry -> (Body.RosterItem) entry.body())
            .sorted(Comparator.comparingInt(Body.RosterItem::version))
            .toList();
    int version = 1;
    for (Body.RosterItem item : held) {
      if (item.version() <= version + 1 && item.item() instanceof Body.RosterItem.Revoke revoke) {
        version = item.version();
        headsByRemovedAuthor
            .computeIfAbsent(revoke.author(), any -> new ArrayList<>())
            .addAll(revoke.heads());
      }
    }
  }

  boolean isRemoved(Author author) {
    return headsByRemovedAuthor.containsKey(author);
  }

  @Override
  public boolean isAccepted(Entry entry) {
    if (!isRemoved(entry.author())) {
      return member(entry.author()).isPresent();
    }
    boolean before =
        headsByRemovedAuthor.get(entry.author()).stream()
            .anyMatch(head -> head.epoch() == entry.log().epoch() && entry.seq() <= head.seq());
    // The node decides which branch of a fork a removal refers to. The tests of RevokedLogs cover
    // that choice.
    boolean forked = node.store().reader().log(entry.log(), entry.seq(), entry.seq(), 2).size() > 1;
    return before && (!forked || node.core().ledger().isAccepted(entry));
  }

  /**
   * Whether the author is the operator, which is the first node of the roster. An open swarm has
   * none.
   */
  @Override
  public boolean isOperator(Author author) {
    return !simulation.swarm().isOpen() && simulation.swarm().node(0).author().equals(author);
  }

  @Override
  public boolean hasValidSignature(StoredEntry stored) {
    Entry entry = stored.entry();
    Optional<Bytes> key = member(entry.author()).map(Signer::publicKey);
    return entry.signed()
        && key.isPresent()
        && simulation
            .swarm()
            .parts()
            .keys()
            .verifier()
            .verify(
                key.get(),
                simulation.swarm().parts().hash().entrySignInput(entry.unsignedPart()),
                entry.signature());
  }

  private Optional<Signer> member(Author author) {
    return simulation.swarm().members().stream()
        .filter(member -> member.author().equals(author))
        .findFirst();
  }
}
