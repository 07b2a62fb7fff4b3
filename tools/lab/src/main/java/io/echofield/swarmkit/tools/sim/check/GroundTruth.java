package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.Trust;
import io.echofield.swarmkit.tools.sim.Simulation;
import java.util.Optional;

/** Who may do what according to the simulation itself, whatever the nodes believe. */
final class GroundTruth implements Trust {
  private final Simulation simulation;

  GroundTruth(Simulation simulation) {
    this.simulation = simulation;
  }

  @Override
  public boolean counts(Entry entry) {
    return member(entry.author()).isPresent();
  }

  /** Only the first node of the roster; nobody in an open swarm. */
  @Override
  public boolean operator(Author author) {
    return !simulation.swarm().isOpen() && simulation.swarm().node(0).author().equals(author);
  }

  @Override
  public boolean proven(StoredEntry stored) {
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
