package io.echofield.swarmkit.core.node.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import org.junit.jupiter.api.Test;

/** The way to a member just after a link's short break. */
class FormerHopTest {
  private final VirtualSwarm swarm = new VirtualSwarm(VirtualSettings.withToyKeys(1, false));
  private final VirtualCell broker = swarm.cell("broker");
  private final VirtualNode base = swarm.node(broker);
  private final VirtualNode station = swarm.node(broker);

  private boolean triesAfterABreak(long millis) {
    swarm.startAll();
    swarm.run(60_000);
    station.cut(broker);
    swarm.run(millis);
    assertThat(tries()).isFalse();
    station.heal(broker);
    swarm.run(1);
    return tries();
  }

  private boolean tries() {
    return station.core().likelyHopTo(base.author(), link -> true).isPresent();
  }

  @Test
  void itIsTriedAtOnceAndOnlyUntilTheNextBeaconIsDue() {
    assertThat(triesAfterABreak(1_000)).isTrue();
    swarm.run(60_000);
    assertThat(tries()).isFalse();
  }

  @Test
  void itIsForgottenAfterALongBreak() {
    assertThat(triesAfterABreak(3_600_000)).isFalse();
  }

  @Test
  void aMeteredLinkPaysForNoGuess() {
    station.metered = true;
    assertThat(triesAfterABreak(1_000)).isFalse();
  }
}
