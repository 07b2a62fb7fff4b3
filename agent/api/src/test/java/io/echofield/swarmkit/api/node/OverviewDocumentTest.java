package io.echofield.swarmkit.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.problem.FleetHistory;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverviewDocumentTest {
  private static final long MINUTE = 60_000;

  @ParameterizedTest(name = "peer that cannot send a feed: {0}")
  @CsvSource({"false, both-well", "true, were-well"})
  void aMeteredNodeWithoutAFeedSaysThatItsNewsAreOld(boolean liveOnly, String code) {
    VirtualSwarm swarm = VirtualSwarm.open(1);
    VirtualCell cell = swarm.cell("lan");
    swarm.node("base", cell).liveOnly = liveOnly;
    VirtualNode van = swarm.node("van", cell);
    van.metered = true;
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    swarm.run(6 * MINUTE);
    AgentInfo info =
        new AgentInfo(
            van.id(),
            "swarm",
            Path.of("/"),
            true,
            IncidentSettings.DEFAULT,
            () -> "",
            List::of,
            any -> Optional.empty());
    NodeSnapshot snapshot =
        NodeSnapshot.of(van.core(), info, List.of(), new FleetHistory(), van.wallMillis());

    Overview.Headline headline = OverviewDocument.of(snapshot, List.of()).headline();

    assertThat(headline.code()).isEqualTo(code);
  }
}
