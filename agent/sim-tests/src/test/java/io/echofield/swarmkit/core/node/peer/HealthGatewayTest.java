package io.echofield.swarmkit.core.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.node.event.HealthDocument;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.VirtualBridge;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The health topics of a broker agree with what the nodes on it know. */
@Shows({"R-4", "R-5", "T-10"})
@Needs.Time
class HealthGatewayTest {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell hq = swarm.cell("hq");
  private final VirtualCell site = swarm.cell("site");
  private final VirtualCell hub = swarm.cell("hub");
  private final VirtualNode base = swarm.node("base", hq, hub);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVanThatMovedDoesNotStayOffline(boolean metered) {
    swarm.bridge(hq, site);
    VirtualNode van = swarm.node("van", site, hq);
    van.metered = metered;
    begin();
    van.cutWithWill(site, 15 * SECOND);
    swarm.run(15 * SECOND);
    assertThat(topic(van).offline()).isTrue();
    swarm.run(van.metered ? 6 * MINUTE : SECOND);
    assertThat(topic(van).offline()).isFalse();
  }

  @Test
  void anOldWillThatABridgeBringsIsReplaced() {
    VirtualBridge bridge = swarm.bridge(hq, site);
    VirtualNode van = swarm.node("van", site, hq);
    begin();
    bridge.cut();
    van.cutWithWill(site, SECOND);
    swarm.run(MINUTE);
    bridge.heal();
    assertThat(topic(van).offline()).isTrue();
    swarm.run(SECOND);
    assertThat(topic(van).offline()).isFalse();
  }

  @Test
  void aVanBehindABrokenBridgeIsOfflineUntilItHeals() {
    VirtualBridge bridge = swarm.bridge(hq, site);
    swarm.node("desk", hq);
    VirtualNode van = swarm.node("van", site);
    begin();
    bridge.cut();
    swarm.run(4 * MINUTE);
    assertThat(topic(van).offline()).isTrue();
    bridge.heal();
    swarm.run(SECOND);
    for (VirtualNode node : swarm.nodes()) {
      assertThat(topic(node).offline()).isFalse();
      assertThat(site.health.of(node.id())).contains(topic(node));
    }
    assertThat(hq.views).hasSize(1);
  }

  @Test
  void aBaseThatRestartsBehindABrokenBridgeStillSaysOffline() {
    VirtualBridge bridge = swarm.bridge(hq, site);
    VirtualNode van = swarm.node("van", site);
    begin();
    bridge.cut();
    base.restart();
    swarm.run(8 * MINUTE);
    assertThat(topic(van).offline()).isTrue();
  }

  @ParameterizedTest(name = "folder: {0}")
  @ValueSource(booleans = {false, true})
  void aVanOnAnotherLinkHasATopicThatFollowsItsState(boolean folder) {
    VirtualCell drop =
        swarm.cell("drop", new LinkLimits(49_152, true, 49_152, LinkLimits.Medium.FOLDER, 0));
    base.cells().add(drop);
    swarm.node("desk", hq);
    VirtualNode van = swarm.node("van", folder ? drop : hub);
    begin();
    assertThat(topic(van).via()).contains(base.id());
    assertThat(topic(van).state()).isEqualTo(HealthState.OK);
    van.machine = () -> Findings.of(List.of(new Reading("tank_pct", 0, HealthState.CRITICAL)));
    swarm.run(35 * SECOND);
    assertThat(topic(van).state()).isEqualTo(HealthState.CRITICAL);
    van.crash();
    swarm.run(4 * MINUTE);
    assertThat(topic(van).offline()).isTrue();
    assertThat(hq.views).hasSize(3);
  }

  @Test
  void aCarriedReportHasItsOwnTime() {
    VirtualNode station = swarm.node("station", site);
    VirtualNode van = swarm.node("van", site, hq);
    van.cut(hq);
    begin();
    van.relayReportsOf(List.of(station.author()));
    van.cut(site);
    long leftSecond = van.wallMillis() / SECOND;
    swarm.run(30 * MINUTE);
    van.heal(hq);
    swarm.run(MINUTE);
    assertThat(topic(station).via()).isPresent();
    assertThat(topic(station).offline()).isTrue();
    assertThat(topic(station).second()).isBetween(leftSecond - 120, leftSecond);
  }

  @ParameterizedTest(name = "the first documents take {0} ms")
  @ValueSource(longs = {1, 25_000})
  void oneGatewayWritesUntilItIsGone(long delayMillis) {
    VirtualNode second = swarm.node("second", hq, hub);
    VirtualNode van = swarm.node("van", hub);
    hq.health.delayMillis = delayMillis;
    begin();
    hq.health.delayMillis = 1;
    VirtualNode writer = topic(van).isVia(base.id()) ? base : second;
    hq.views.clear();
    swarm.run(35 * MINUTE);
    assertThat(hq.views).hasSize(3).allMatch(view -> view.via().equals(writer.id()));
    writer.crash();
    swarm.run(6 * MINUTE);
    assertThat(topic(van).isVia(writer.id())).isFalse();
    assertThat(topic(van).offline()).isFalse();
  }

  @Test
  void nobodyWritesForNodesThatRestartOrDieOnTheBroker() {
    VirtualNode van = swarm.node("van", hq);
    swarm.node("cellular", hq).metered = true;
    begin();
    base.restart();
    swarm.run(MINUTE);
    van.crash();
    base.cut(hq);
    base.heal(hq);
    swarm.run(20 * MINUTE);
    assertThat(hq.views).isEmpty();
  }

  @ParameterizedTest(name = "metered: {0}")
  @ValueSource(booleans = {false, true})
  void aMeteredLinkAndOneWithoutDocumentsGetNone(boolean metered) {
    base.metered = metered;
    base.linksWithoutDocuments = metered ? List.of() : List.of(hq.name());
    hub.unmetered = true;
    swarm.node("van", hub);
    begin();
    assertThat(hq.views).isEmpty();
  }

  @Test
  void aVanWithoutDocumentsGetsNoTopic() {
    VirtualNode van = swarm.node("van", hq, hub);
    van.linksWithoutDocuments = List.of(hq.name());
    begin();
    van.cutWithWill(hq, SECOND);
    swarm.run(4 * MINUTE);
    base.restart();
    swarm.run(2 * MINUTE);
    assertThat(hq.views).isEmpty();
  }

  @Test
  void theTopicIsDeletedWhenADistantVanTurnsDocumentsOff() {
    swarm.node("relay", hub, site);
    VirtualNode van = swarm.node("van", site);
    begin();
    assertThat(topic(van).via()).contains(base.id());
    van.linksWithoutDocuments = List.of(site.name());
    van.restart();
    swarm.run(5 * MINUTE);
    assertThat(hq.health.of(van.id())).isEmpty();
  }

  @Test
  void aClearedTopicStaysEmptyUntilTheVanReturns() {
    VirtualNode van = swarm.node("van", hub);
    begin();
    van.crash();
    swarm.run(4 * MINUTE);
    hq.health.clear(van.id());
    swarm.run(MINUTE);
    base.cut(hq);
    base.heal(hq);
    swarm.run(MINUTE);
    assertThat(hq.health.of(van.id())).isEmpty();
    van.start();
    swarm.run(MINUTE);
    assertThat(topic(van).offline()).isFalse();
  }

  @Test
  void aFullDiskDoesNotMakeANodeForgetTheTopics() {
    VirtualNode van = swarm.node("van", hq);
    begin();
    base.diskFull = true;
    assertThat(base.add(van, "noop")).isEmpty();
    swarm.run(2 * MINUTE);
    assertThat(hq.views).isEmpty();
  }

  @Test
  void theDocumentOfAVanWithoutAClockIsRenewed() {
    VirtualNode van = swarm.node("van", hub);
    van.clock.set(0);
    begin();
    swarm.run(10 * MINUTE);
    hq.views.clear();
    swarm.run(11 * MINUTE);
    assertThat(hq.views).hasSize(1);
  }

  @Test
  void aGatewayWhoseLinkBecomesMeteredIsReplaced() {
    VirtualNode desk = swarm.node("desk", hq);
    VirtualNode van = swarm.node("van", hub);
    hub.unmetered = true;
    begin();
    base.metered = true;
    base.cut(hq);
    base.heal(hq);
    van.sendShutdownNotice();
    swarm.run(SECOND);
    van.crash();
    long missedMillis =
        swarm.runUntil(
            () -> desk.core().board().viewIfReachable(van.author(), desk.wallMillis()).isEmpty(),
            45 * MINUTE);
    assertThat(missedMillis).isNotNegative();
    swarm.run(MINUTE);
    assertThat(topic(van).via()).contains(desk.id());
    assertThat(topic(van).offline()).isTrue();
  }

  @Test
  void aNewStateShowsAfterTheClockWasSetBack() {
    VirtualNode van = swarm.node("van", hq);
    van.metered = true;
    begin();
    van.clock.set(0);
    van.machine = () -> Findings.of(List.of(new Reading("tank_pct", 0, HealthState.CRITICAL)));
    swarm.run(2 * MINUTE);
    assertThat(topic(van).state()).isEqualTo(HealthState.CRITICAL);
  }

  @Test
  void aHubThatWasAwayGetsItsVansBack() {
    VirtualNode desk = swarm.node("desk", hq);
    VirtualNode van = swarm.node("van", hub);
    begin();
    base.crash();
    swarm.run(2 * MINUTE);
    assertThat(topic(van).via()).contains(desk.id());
    assertThat(topic(van).offline()).isTrue();
    base.start();
    swarm.run(2 * MINUTE);
    assertThat(topic(van).via()).contains(base.id());
    assertThat(topic(van).offline()).isFalse();
  }

  private void begin() {
    hq.publishesWills = true;
    site.publishesWills = true;
    hub.http = true;
    for (VirtualNode node : swarm.nodes()) {
      node.maxAgeMillis = 15 * MINUTE;
    }
    swarm.startAll();
    swarm.run(2 * MINUTE);
  }

  private HealthDocument topic(VirtualNode node) {
    return hq.health.of(node.id()).orElseThrow();
  }
}
