package io.echofield.swarmkit.core.sync.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Idle nodes send few beacons, and return to their usual pace when a peer needs them. */
@Shows("X-48")
class CalmBeaconsTest {
  private static final int NODES = 10;
  private static final long MINUTE_MILLIS = 60_000;
  private static final long USUAL_PAUSE_MILLIS = 37_000;

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell cell = swarm.cell("lan");

  @BeforeEach
  void becomeCalm() {
    cell.publishesWills = true;
    for (int i = 0; i < NODES; i++) {
      swarm.node(cell).maxAgeMillis = 15 * MINUTE_MILLIS;
    }
    swarm.startAll();
    swarm.run(10 * MINUTE_MILLIS);
    cell.frames.clear();
  }

  @Test
  @Needs.Time
  @Gate
  void everySecondBeaconIsCompleteAndNobodyBecomesSuspect() {
    for (int minute = 0; minute < 60; minute++) {
      swarm.run(MINUTE_MILLIS);
      assertThat(present(swarm.node(0))).isEqualTo(NODES - 1);
    }

    assertThat(cell.frames.get(Channel.BEACON)).isBetween(10L * NODES, 12L * NODES);
    assertThat(cell.frames.get(Channel.PULSE)).isBetween(10L * NODES, 16L * NODES);
  }

  @Test
  void aKilledNodeIsNoticedImmediately() {
    swarm.node(1).crash();
    swarm.run(1_000);

    assertThat(present(swarm.node(0))).isEqualTo(NODES - 2);
  }

  @Test
  void aNodeThatReconnectsSeesAllOthersAfterAUsualPause() {
    VirtualNode node = swarm.node(0);
    node.cut(cell);
    swarm.run(2_000);
    assertThat(present(node)).isZero();

    node.heal(cell);
    swarm.run(USUAL_PAUSE_MILLIS);

    assertThat(present(node)).isEqualTo(NODES - 1);
  }

  @Test
  void aTaskWhoseMessagesWereLostArrivesWithinAUsualPause() {
    VirtualNode deaf = swarm.node(1);
    cell.deaf(deaf, true);
    swarm.node(0).add(deaf, "noop");
    swarm.run(15_000);

    cell.deaf(deaf, false);
    swarm.run(USUAL_PAUSE_MILLIS);

    assertThat(deaf.executedJobs).hasSize(1);
  }

  private static long present(VirtualNode node) {
    return node.core().board().views(node.wallMillis()).stream()
        .filter(view -> view.state().isReachable())
        .count();
  }
}
