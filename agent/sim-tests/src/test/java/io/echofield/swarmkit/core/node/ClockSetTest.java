package io.echofield.swarmkit.core.node;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A machine without a battery for its clock starts at some time, and learns the right one later.
 */
class ClockSetTest {
  private static final long YEAR = 365L * 24 * 60 * MINUTE;

  @ParameterizedTest(name = "{0} years ahead")
  @ValueSource(longs = {-57, -1, 1, 70})
  void peerTimesRecordedWithAWrongClockAreCorrected(long years) {
    VirtualSwarm swarm = VirtualSwarm.open(1);
    VirtualCell cell = swarm.cell("cell");
    VirtualNode a = swarm.node(cell);
    VirtualNode b = swarm.node(cell);
    a.clock.skewMillis = years * YEAR;
    swarm.startAll();
    long start = b.wallMillis();
    swarm.run(5 * MINUTE);
    PeerView before = only(a);
    a.clock.skewMillis = 0;
    a.command(new Command.CheckNow());
    PeerView after = only(a);
    assertThat(after.state()).isEqualTo(before.state()).isEqualTo(PeerState.OK);
    assertThat(after.sinceWallMillis()).isBetween(start, start + MINUTE);
    assertThat(after.peer().orElseThrow().lastSeenWallMillis()).isBetween(start, a.wallMillis());

    b.crash();
    a.restart();
    assertThat(only(a).peer().orElseThrow().lastSeenWallMillis()).isBetween(start, a.wallMillis());
  }

  private static PeerView only(VirtualNode node) {
    List<PeerView> views = node.core().board().views(node.wallMillis());
    assertThat(views).hasSize(1);
    return views.get(0);
  }

  @Test
  void aNodeReportsThatItsClockIsFarFromMostPeers() {
    VirtualSwarm three = VirtualSwarm.ofOneCell(8, 3);
    three.node(2).clock.skewMillis = -2 * 3_600_000;
    three.node(2).restart();
    three.run(5 * 60_000);
    assertThat(three.nodes())
        .extracting(node ->
            node.core().report().orElseThrow().readings().stream()
                .filter(reading -> reading.name().equals("clock_off_min"))
                .map(Reading::name)
                .toList())
        .containsExactly(List.of(), List.of(), List.of("clock_off_min"));
  }
}
