package io.echofield.swarmkit.feature.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.data.transport.Hops;
import io.echofield.swarmkit.lab.swarm.SizedSwarms;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Needs;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the base sees a station that a van visits. */
@Needs.Time
class UpgradeRollsTest {
  private final VirtualSwarm swarm = SizedSwarms.closed(33, 6);
  private final VirtualCell yard = swarm.cell("yard");
  private final VirtualCell field = swarm.cell("field");
  private final VirtualNode base = swarm.node("base", yard);
  private final VirtualNode van = swarm.node("van", yard, field);
  private final VirtualNode station = swarm.node("station", field);

  private void start(String consentOfVan) {
    var consent = new NodeProfile.Consent(List.of(consentOfVan), List.of());
    van.profile =
        Optional.of(
            new NodeProfile(
                new TreeMap<>(),
                "auto",
                "",
                List.of(),
                false,
                Optional.of(consent),
                NodeProfile.BLANK.machine()));
    swarm.nodes().forEach(node -> node.maxAgeMillis = 900_000);
    swarm.startAll();
    swarm.run(60_000);
  }

  private boolean hasRoute() {
    return Hops.firstHop(
            station.author(), base.core(), member -> base.core().hopTo(member, link -> true))
        .isPresent();
  }

  @ParameterizedTest
  @CsvSource({"carry, true", "nearby, false"})
  void theOrderLeavesWithItsPackagesWhileACarrierIsAtTheStation(String consent, boolean expected) {
    start(consent);
    assertThat(UpgradeRolls.isBehindVan(base.core(), station.author())).as("a gateway").isFalse();

    van.relayReportsOf(List.of(station.author()));
    swarm.run(240_000);

    assertThat(hasRoute()).isTrue();
    assertThat(UpgradeRolls.isBehindVan(base.core(), station.author())).isEqualTo(expected);
    assertThat(UpgradeRolls.isBehindVan(base.core(), van.author())).isFalse();
  }

  @Test
  void aVanThatHasComeHomeIsNoRouteUntilItMeetsTheStationAgain() {
    start("carry");
    van.cut(yard);
    van.relayReportsOf(List.of(station.author()));
    swarm.run(180_000);

    station.cut(field); // The van's own hub stays up.
    swarm.run(20_000);
    van.heal(yard);
    swarm.run(25_000);

    assertThat(hasRoute()).isFalse();
    assertThat(
            base.core().board().view(station.author(), base.wallMillis()).orElseThrow().isCarried())
        .isTrue();

    station.heal(field);
    swarm.run(20_000);
    assertThat(hasRoute()).isTrue();
  }
}
