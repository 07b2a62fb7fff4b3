package io.echofield.swarmkit.feature.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OldMembersTest {
  private static final long MINUTE = 60_000;

  private final Map<Author, String> signed = new HashMap<>();
  private VirtualSwarm swarm = VirtualSwarm.closed(1);

  @ParameterizedTest(name = "open swarm: {0}")
  @ValueSource(booleans = {false, true})
  void allOldMembersAreOneProblemUntilTheLastIsUpgraded(boolean isOpen) {
    swarm = isOpen ? VirtualSwarm.open(1) : swarm;
    VirtualCell lan = swarm.cell("lan");
    List<VirtualNode> nodes =
        List.of("0.5.0", "0.3.0+1a2b", "0.1.0-SNAPSHOT", "0.4.0+27a9", "").stream()
            .map(version -> node(version, lan))
            .toList();
    start();
    assertThat(problem())
        .contains(name(1) + " (0.3.0+1a2b)", name(2) + " (0.1.0-SNAPSHOT)", " run a release")
        .doesNotContain(name(3), name(4));

    upgrade(nodes.get(1));
    assertThat(problem()).isEqualTo(name(2) + " (0.1.0-SNAPSHOT) runs a release below 0.4.0.");
    upgrade(nodes.get(2));
    assertThat(problem()).isEmpty();
  }

  @Test
  void aVanBringsTheVersionOfAStationAndThatOfItsUpgrade() {
    VirtualCell depot = swarm.cell("depot");
    VirtualCell site = swarm.cell("site");
    node("0.5.0", depot);
    VirtualNode station = node("0.3.0", site);
    VirtualNode van = node("0.4.0", depot, site);
    start(() -> van.cut(depot));
    assertThat(problem()).isEmpty();

    drive(van, site, depot);
    assertThat(problem()).startsWith(name(1) + " (0.3.0)");

    upgrade(station);
    drive(van, depot, site);
    drive(van, site, depot);
    assertThat(problem()).isEmpty();
  }

  @Test
  void theSignedVersionAppliesUnlessTheMemberIsReachable() {
    VirtualCell lan = swarm.cell("lan");
    node("0.5.0", lan);
    VirtualNode station = node("0.3.0", lan);
    signed.put(station.author(), "0.4.0");
    start();
    assertThat(problem()).as("restored from an old image").contains("(0.3.0)");

    station.cut(lan);
    swarm.run(20 * MINUTE);
    assertThat(problem()).as("upgraded on site").isEmpty();
  }

  private VirtualNode node(String version, VirtualCell... cells) {
    VirtualNode node = swarm.node(cells);
    node.version = version;
    node.maxAgeMillis = 15 * MINUTE;
    return node;
  }

  private void start() {
    start(() -> {});
  }

  private void start(Runnable first) {
    swarm.startAll();
    first.run();
    swarm.run(2 * MINUTE);
  }

  private void upgrade(VirtualNode node) {
    node.version = "0.4.0";
    node.restart();
    swarm.run(MINUTE);
  }

  private void drive(VirtualNode van, VirtualCell from, VirtualCell to) {
    van.cut(from);
    swarm.run(60 * MINUTE);
    van.relayReportsOf(List.of(swarm.node(1).author()));
    van.heal(to);
    swarm.run(2 * MINUTE);
  }

  private String name(int index) {
    return swarm.node(0).core().nameOf(swarm.node(index).author());
  }

  private String problem() {
    return OldMembers.problem(OldMembers.of(swarm.node(0).core()).versionByName(signed))
        .map(reason -> MessageCatalog.of(reason))
        .orElse("");
  }
}
