package io.echofield.swarmkit.data.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Needs;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The way to the members of a group that is so large that each speaks only every two minutes. */
@Needs.Time
class HopsTest {
  private static final int NODES = 34;
  private static final long MINUTE = 60_000;

  /** The time in which the broker delivers its retained messages. */
  private static final long RETAINED_MILLIS = 1_000;

  private final VirtualSwarm swarm = new VirtualSwarm(VirtualSettings.withToyKeys(1, false));
  private final VirtualCell broker = swarm.cell("broker");
  private final VirtualNode base = swarm.node(broker);
  private List<VirtualNode> stations;

  @BeforeEach
  void start() {
    for (int i = 1; i < NODES; i++) {
      var _ = swarm.node(broker);
    }
    stations = swarm.nodes().stream().filter(node -> !node.equals(base)).toList();
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    broker.publishesWills = true;
    swarm.startAll();
    swarm.run(5 * MINUTE);
  }

  private List<VirtualNode> withoutRoute() {
    return stations.stream()
        .filter(station -> Hops.likelyHop(station.author(), base.core(), link -> true).isEmpty())
        .toList();
  }

  private void assertOnlyTheseLackARoute(VirtualNode... gone) {
    swarm.run(RETAINED_MILLIS);
    for (long millis = 0; millis < 4 * MINUTE; millis += 10_000) {
      assertThat(withoutRoute()).as("after %d ms", millis).containsExactly(gone);
      swarm.run(10_000);
    }
  }

  @Test
  void aShortBreakLeavesEveryRoute() {
    base.cut(broker);
    swarm.run(12_000);
    assertThat(withoutRoute()).isEqualTo(stations);
    base.heal(broker);

    assertOnlyTheseLackARoute();
  }

  @Test
  void afterALongBreakTheRoutesLeadToAllThatStillRun() {
    base.cut(broker);
    stations.getFirst().crash();
    swarm.run(20 * MINUTE);
    base.heal(broker);

    assertOnlyTheseLackARoute(stations.getFirst());
  }

  @Test
  void afterAStartTheRoutesLeadToAllThatStillRun() {
    base.crash();
    stations.get(0).crash();
    stations.get(1).sendShutdownNotice();
    swarm.run(1_000);
    stations.get(1).leave();
    base.start();

    assertOnlyTheseLackARoute(stations.get(0), stations.get(1));
  }

  @Test
  void aMemberThatDiesDuringAShortBreakHasNoRoute() {
    base.cut(broker);
    stations.getFirst().crash();
    swarm.run(12_000);
    base.heal(broker);

    assertOnlyTheseLackARoute(stations.getFirst());
  }

  @Test
  void oneThatLeavesNoWillLosesItsRouteWhenItsBeaconIsOverdue() {
    broker.publishesWills = false;
    base.cut(broker);
    stations.getFirst().crash();
    swarm.run(12_000);
    base.heal(broker);
    swarm.run(3 * MINUTE);

    assertThat(withoutRoute()).containsExactly(stations.getFirst());
  }
}
