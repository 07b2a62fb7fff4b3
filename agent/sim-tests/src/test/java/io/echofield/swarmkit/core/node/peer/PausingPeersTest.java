package io.echofield.swarmkit.core.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a base shows of peers whose turn to speak has not come since its link came up. */
@Shows("C-15")
class PausingPeersTest {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;

  /** So many that each pauses for a minute. */
  private static final int MANY = 16;

  private final VirtualSwarm swarm = new VirtualSwarm(VirtualSettings.withToyKeys(1, false));
  private final VirtualCell broker = swarm.cell("broker");
  private final VirtualNode base = swarm.node("base", broker);
  private final VirtualNode station = swarm.node("station", broker);

  private void start(int further) {
    for (int number = 0; number < further; number++) {
      var _ = swarm.node("n" + number, broker);
    }
    broker.publishesWills = true;
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    swarm.run(6 * MINUTE);
  }

  private void breakTheLink(long millis) {
    base.cut(broker);
    swarm.run(millis);
    assertThat(state(station).isReachable()).isFalse();
    base.heal(broker);
    swarm.run(SECOND);
  }

  private PeerState state(VirtualNode node) {
    return base.core().board().view(node.author(), base.wallMillis()).orElseThrow().state();
  }

  private void assertOnlyTheseAreGone(VirtualNode... gone) {
    for (long millis = 0; millis < 5 * MINUTE; millis += 5 * SECOND) {
      List<VirtualNode> missing =
          swarm.nodes().stream()
              .filter(node -> !node.equals(base) && !state(node).isReachable())
              .toList();
      assertThat(missing).as("after %d ms", millis).containsExactly(gone);
      swarm.run(5 * SECOND);
    }
  }

  @ParameterizedTest(name = "a break of {0} s")
  @ValueSource(longs = {12, 400})
  void manyPeersAreBackWithTheLink(long seconds) {
    start(MANY);
    breakTheLink(seconds * SECOND);
    assertOnlyTheseAreGone();
  }

  @Test
  void aMeteredPeerIsBackWithTheLink() {
    station.metered = true;
    start(0);
    breakTheLink(12 * SECOND);
    assertOnlyTheseAreGone();
  }

  @Test
  void aBeaconThatIsJustAboutToBeRenewedCountsAfterAStart() {
    start(MANY);
    // Let the retained beacons reach every age that they can have.
    for (int round = 0; round < 8; round++) {
      base.crash();
      base.start();
      swarm.run(SECOND);
      assertThat(base.core().board().presentPeers(base.wallMillis())).hasSize(MANY + 1);
      swarm.run(MINUTE);
      assertThat(base.core().board().presentPeers(base.wallMillis())).hasSize(MANY + 1);
    }
  }

  @Test
  void aWillOfTheBreakCounts() {
    start(MANY);
    base.cut(broker);
    station.crash();
    breakTheLink(12 * SECOND);
    assertOnlyTheseAreGone(station);
  }

  @Test
  void aWillFromBeforeTheBreakCountsEvenIfTheBrokerSendsItLate() {
    start(MANY);
    station.crash();
    swarm.run(SECOND);
    broker.health.delayMillis = MINUTE;
    breakTheLink(12 * SECOND);
    assertOnlyTheseAreGone(station);
  }

  @Test
  void aPeerThatLeftNoWillIsOfflineOnceItHasMissedItsTurn() {
    start(MANY);
    broker.stopBroker();
    broker.publishesWills = false;
    station.crash();
    swarm.run(12 * SECOND);
    broker.startBroker();
    swarm.run(3 * MINUTE);
    assertThat(state(station)).isEqualTo(PeerState.OFFLINE);
  }

  @Test
  void aLonePeerThatLeftNoWillIsNeverShownAsBack() {
    start(0);
    broker.publishesWills = false;
    base.cut(broker);
    station.crash();
    breakTheLink(12 * SECOND);
    assertOnlyTheseAreGone(station);
  }

  @Test
  void aSecondBreakEndsThePause() {
    start(MANY);
    breakTheLink(12 * SECOND);
    base.cut(broker);
    swarm.run(SECOND);
    assertThat(base.core().board().presentPeers(base.wallMillis())).isEmpty();
  }
}
