package io.echofield.swarmkit.app.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.links.BrokerHost.RosterSnapshot;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BrokerHostTest {
  private final SwarmParts swarm = new SwarmParts();
  private final ToyKeys self = ToyKeys.of("station");
  private final NodeId name = new NodeId("n" + self.author());
  private final RosterState roster = swarm.roster(self);

  @Test
  void aNodeMayUseItsOwnBrokerFromItsJoinUntilItsRemoval() {
    RosterSnapshot joined = after(List.of());
    assertThat(joined.members()).isEqualTo(Map.of(name, self.publicKey()));
    assertThat(joined.awaitsRoster()).isTrue();

    RosterSnapshot partial = after(swarm.roster(1, List.of(ToyKeys.of("base")), 1));
    assertThat(partial.members()).hasSize(2).containsKey(name);
    assertThat(partial.awaitsRoster()).isTrue();

    RosterSnapshot complete = after(swarm.roster(2, List.of(self), 0));
    assertThat(complete.members()).isEqualTo(partial.members());
    assertThat(complete.awaitsRoster()).isFalse();

    RosterSnapshot removed =
        after(
            List.of(swarm.rosterItem(3, 1, new Body.RosterItem.Revoke(self.author(), List.of()))));
    assertThat(removed.members()).doesNotContainKey(name);
    assertThat(removed.awaitsRoster()).isFalse();
  }

  private RosterSnapshot after(List<Entry> entries) {
    entries.forEach(entry -> roster.add(new StoredEntry(entry, 1, true)));
    assertThat(roster.update()).isEqualTo(!entries.isEmpty());
    return RosterSnapshot.of(roster, self.author(), name);
  }
}
