package io.echofield.swarmkit.core.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualCell.View;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Gateways publish the health of nodes that are reachable only by radio. */
@Shows({"R-4", "R-5"})
@Needs.Time
class RadioGatewayTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;

  private final VirtualSwarm swarm = VirtualSwarm.open(1);
  private final VirtualCell lan = swarm.cell("lan");
  private final VirtualCell radio = swarm.cell("radio", LinkLimits.radio(200, 60));

  @Test
  void aNodeBeyondTheRadioIsShownAndRenewedWithEachStatus() {
    VirtualNode base = swarm.node("base", lan);
    VirtualNode gate = swarm.node("gate", lan, radio);
    VirtualNode van = swarm.node("van", radio);
    swarm.startAll();
    swarm.run(2 * MINUTE);
    assertThat(lan.view(van)).map(View::via).contains(gate.id());
    assertThat(present(van)).isTrue();
    swarm.run(4 * HOUR);
    assertThat(lan.views).hasSizeBetween(14, 20);
    assertThat(lan.view(base)).as("it speaks there itself").isEmpty();
    assertThat(lan.view(gate)).isEmpty();
  }

  @Test
  void aNodeThatFallsSilentIsOfflineAfterFourStatusesAndComesBack() {
    swarm.node("gate", lan, radio);
    VirtualNode van = swarm.node("van", radio);
    swarm.startAll();
    swarm.run(HOUR);
    van.crash();
    swarm.run(40 * MINUTE);
    assertThat(present(van)).isTrue();
    swarm.run(25 * MINUTE);
    assertThat(present(van)).isFalse();
    int views = lan.views.size();
    swarm.run(5 * HOUR);
    assertThat(lan.views).as("it is said once").hasSize(views);
    van.start();
    swarm.run(2 * MINUTE);
    assertThat(present(van)).isTrue();
  }

  @Test
  void aShutdownNoticeMakesANodeOfflineImmediately() {
    swarm.node("gate", lan, radio);
    swarm.node("other-gate", lan, radio);
    VirtualNode van = swarm.node("van", radio);
    swarm.startAll();
    swarm.run(HOUR);
    van.sendShutdownNotice();
    swarm.run(MINUTE);
    van.crash();
    assertThat(present(van)).isFalse();
    int views = lan.views.size();
    swarm.run(5 * HOUR);
    assertThat(lan.views).hasSize(views);
  }

  @Test
  void aNodeOnTheLanIsShownByAGatewayOnlyAfterItLeavesTheLan() {
    swarm.node("gate", lan, radio);
    VirtualNode van = swarm.node("van", lan, radio);
    swarm.startAll();
    swarm.run(HOUR);
    assertThat(lan.views).isEmpty();
    van.cut(lan);
    swarm.run(5 * MINUTE);
    assertThat(present(van)).isTrue();
    van.heal(lan);
    swarm.run(MINUTE);
    int views = lan.views.size();
    swarm.run(2 * HOUR);
    assertThat(lan.views).hasSize(views);
  }

  @Test
  void severalGatewaysPublishEachStatusOnce() {
    for (int i = 0; i < 4; i++) {
      swarm.node("gate-" + i, lan, radio);
    }
    VirtualNode van = swarm.node("van", radio);
    swarm.startAll();
    swarm.run(HOUR);
    int before = lan.views.size();
    int hours = 10;
    swarm.run(hours * HOUR);
    // Four statuses an hour; seldom two speak together.
    assertThat(lan.views.size() - before).isBetween(hours * 38 / 10, hours * 44 / 10);
    assertThat(present(van)).isTrue();
  }

  @Test
  @Shortened
  void anotherGatewayTakesOverWhenOneIsGoneOrOutOfRange() {
    swarm.node("gate-1", lan, radio);
    swarm.node("gate-2", lan, radio);
    VirtualNode van = swarm.node("van", radio);
    swarm.startAll();
    swarm.run(HOUR);
    for (int i = 0; i < 2; i++) {
      VirtualNode shows = gateway(van);
      radio.deaf(shows, true);
      swarm.run(HOUR);
      assertThat(gateway(van)).isNotEqualTo(shows);
      radio.deaf(shows, false);
      swarm.run(Sizes.shortened(1, 10) * HOUR);
      assertThat(lan.views.stream().allMatch(view -> view.far().report().isPresent()))
          .as("nobody says that it is offline")
          .isTrue();
    }
    VirtualNode shows = gateway(van);
    shows.crash();
    swarm.run(HOUR);
    assertThat(gateway(van)).isNotEqualTo(shows);
  }

  @Test
  void aRestartedGatewayEndsTheStaleReportsThatItLeft() {
    VirtualNode gate = swarm.node("gate", lan, radio);
    VirtualNode van = swarm.node("van", radio);
    swarm.startAll();
    swarm.run(HOUR);
    gate.crash();
    van.crash();
    swarm.run(HOUR);
    assertThat(present(van)).isTrue();
    gate.start();
    swarm.run(HOUR + 5 * MINUTE);
    assertThat(present(van)).isFalse();
  }

  @Test
  void withoutItsOwnRadioAGatewayReportsTheNodesBehindItAsOffline() {
    VirtualNode gate = swarm.node("gate", lan, radio);
    VirtualNode van = swarm.node("van", radio);
    swarm.startAll();
    swarm.run(HOUR);
    gate.cut(radio);
    swarm.run(MINUTE);
    assertThat(present(van)).isFalse();
    gate.heal(radio);
    swarm.run(20 * MINUTE);
    assertThat(present(van)).isTrue();
    assertThat(lan.views).filteredOn(view -> view.far().report().isEmpty()).hasSize(1);
  }

  private boolean present(VirtualNode node) {
    return lan.view(node).filter(view -> view.far().report().isPresent()).isPresent();
  }

  private VirtualNode gateway(VirtualNode node) {
    View view = lan.view(node).orElseThrow();
    List<VirtualNode> named =
        swarm.nodes().stream().filter(each -> each.id().equals(view.via())).toList();
    return named.get(0);
  }
}
