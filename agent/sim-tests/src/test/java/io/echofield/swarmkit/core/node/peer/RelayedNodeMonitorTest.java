package io.echofield.swarmkit.core.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Nodes receive reports on nodes that they cannot reach. */
@Shows("X-45")
class RelayedNodeMonitorTest {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;

  private final VirtualSwarm swarm = VirtualSwarm.open(1);
  private final VirtualCell base = swarm.cell("base");
  private final VirtualCell road = swarm.cell("road");
  private final VirtualCell farm = swarm.cell("farm");
  private final VirtualNode office = swarm.node("office", base);
  private final VirtualNode van = swarm.node("van", base, road);
  private final VirtualNode truck = swarm.node("truck", road, farm);
  private final VirtualNode barn = swarm.node("barn", farm);

  @Test
  @Needs.Time
  @Gate
  void nodesBehindSeveralOthersAreKnownWithTheirHealth() {
    barn.version = "1.2.0";
    swarm.startAll();
    swarm.run(MINUTE);
    PeerView seen = view(office, barn);
    assertThat(seen.state()).as(seen.toString()).isEqualTo(PeerState.OK);
    assertThat(seen.via()).contains(van.author());
    assertThat(seen.peer().map(Peer::version)).contains("1.2.0");
    assertThat(view(office, van).via()).isEmpty();
    assertThat(view(barn, office).via()).contains(truck.author());
    swarm.run(60 * MINUTE);
    assertThat(view(office, barn).state()).isEqualTo(PeerState.OK);
    assertThat(office.wallMillis() - heard(office, barn)).isLessThan(3 * MINUTE);
  }

  @Test
  void aNodeThatReturnsBehindAGatewayIsNotShownAsLost() {
    VirtualNode rover = swarm.node("rover", base, road);
    base.publishesWills = true;
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    swarm.run(MINUTE);
    rover.crash();
    rover.cut(base);
    rover.start();
    van.restart();
    swarm.run(30 * SECOND);
    assertThat(view(office, rover).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void aRestartedNodeLearnsItsRoutesWithinSeconds() {
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    // The repeated report is the stored one, a slightly newer one, or a much newer one.
    for (long uptime : List.of(5 * SECOND, 0L, 15 * SECOND, MINUTE)) {
      swarm.run(uptime);
      office.restart();
      swarm.run(3 * SECOND);
      assertThat(view(office, truck).via()).contains(van.author());
      assertThat(view(office, barn).via()).contains(van.author());
      assertThat(view(office, barn).state()).isEqualTo(PeerState.OK);
      assertThat(view(office, van).via()).isEmpty();
    }
  }

  @Test
  void changesOfFarNodesAreReportedWithinSeconds() {
    swarm.startAll();
    swarm.run(5 * MINUTE);
    barn.sendShutdownNotice();
    swarm.run(5 * SECOND);
    barn.crash();
    assertThat(view(office, barn).state()).isEqualTo(PeerState.OFFLINE);
    barn.start();
    swarm.run(10 * SECOND);
    assertThat(view(office, barn).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void relayedReportsDoNotKeepASilentNodeAlive() {
    swarm.startAll();
    swarm.run(5 * MINUTE);
    truck.crash();
    barn.crash();
    long last = heard(office, barn);
    swarm.run(20 * MINUTE);
    assertThat(heard(office, barn)).isBetween(last, last + MINUTE);
    assertThat(view(office, barn).state().compareTo(PeerState.OFFLINE)).isNotNegative();
  }

  @Test
  void nodesBehindABrokenLinkAreNotShownAsHealthy() {
    swarm.startAll();
    swarm.run(5 * MINUTE);
    van.cut(base);
    swarm.run(3 * SECOND);
    assertThat(view(van, office).state()).isEqualTo(PeerState.SUSPECT);
    assertThat(view(truck, office).state()).isNotEqualTo(PeerState.OK);
    assertThat(view(van, truck).state()).isEqualTo(PeerState.OK);
    office.cut(base);
    swarm.run(SECOND);
    assertThat(view(office, van).state()).isEqualTo(PeerState.SUSPECT);
    assertThat(view(office, barn).state()).as("its way was the van").isEqualTo(PeerState.SUSPECT);
    van.heal(base);
    office.heal(base);
    swarm.run(10 * SECOND);
    assertThat(view(office, barn).state()).isEqualTo(PeerState.OK);
    assertThat(view(truck, office).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void nodesBehindALostNodeBecomeSuspectEverywhere() {
    base.publishesWills = true;
    road.publishesWills = true;
    swarm.startAll();
    swarm.run(5 * MINUTE);
    truck.crash();
    swarm.run(5 * SECOND);
    assertThat(view(van, truck).state()).isEqualTo(PeerState.SUSPECT);
    assertThat(view(van, barn).state()).isEqualTo(PeerState.SUSPECT);
    assertThat(view(office, truck).state()).isEqualTo(PeerState.SUSPECT);
    assertThat(view(office, barn).state()).isEqualTo(PeerState.SUSPECT);
    truck.start();
    swarm.run(20 * SECOND);
    assertThat(view(office, truck).state()).isEqualTo(PeerState.OK);
    assertThat(view(office, barn).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void aPeerRecentlyReachableOnAnotherLinkIsSuspectWhenTheLastLinkFails() {
    VirtualNode guest = swarm.node("guest", base, road);
    swarm.startAll();
    swarm.run(5 * MINUTE);
    guest.cut(road);
    swarm.run(SECOND);
    assertThat(view(guest, truck).state()).as("the van tells of it").isNotEqualTo(PeerState.SILENT);
    guest.cut(base);
    swarm.run(SECOND);
    for (VirtualNode other : List.of(office, van, truck)) {
      assertThat(view(guest, other).state()).isEqualTo(PeerState.SUSPECT);
    }
  }

  @Test
  void aPeerThatDiedBeforeTheStartIsNotShownAsHealthy() {
    VirtualNode desk = swarm.node("desk", base);
    swarm.startAll();
    swarm.run(5 * MINUTE);
    office.crash();
    desk.crash();
    swarm.run(MINUTE);
    office.start();
    swarm.run(10 * SECOND);
    assertThat(view(office, desk).state().compareTo(PeerState.OFFLINE)).isNotNegative();
    assertThat(view(office, van).state()).isEqualTo(PeerState.OK);
  }

  @Test
  @Needs.Time
  @Gate
  void aDirectlyReachablePeerIsNotShownViaAnotherNode() {
    VirtualNode guest = swarm.node("guest", base, road, farm);
    swarm.startAll();
    swarm.run(30 * MINUTE);
    assertThat(view(office, guest).via()).isEmpty();
    assertThat(view(barn, guest).via()).isEmpty();
    guest.cut(base);
    swarm.run(3 * MINUTE);
    assertThat(view(office, guest).state()).isEqualTo(PeerState.OK);
    assertThat(view(office, guest).via()).contains(van.author());
    guest.heal(base);
    swarm.run(MINUTE);
    assertThat(view(office, guest).via()).isEmpty();
  }

  @Test
  void anOperatorForgetsAFarNodePermanently() {
    swarm.startAll();
    swarm.run(5 * MINUTE);
    barn.crash();
    swarm.run(MINUTE);
    assertThat(office.command(new Command.ForgetPeer(barn.author())))
        .get()
        .isInstanceOf(Reply.Accepted.class);
    swarm.run(20 * MINUTE);
    assertThat(office.core().board().peer(barn.author())).isEmpty();
  }

  @Test
  @Needs.Time
  @Gate
  void radioNodesAreReportedToOthersButLearnOfNoFarNodes() {
    VirtualCell air = swarm.cell("air", LinkLimits.radio(200, 60));
    VirtualNode mast = swarm.node("mast", farm, air);
    VirtualNode buoy = swarm.node("buoy", air);
    swarm.startAll();
    swarm.run(30 * MINUTE);
    assertThat(view(office, buoy).via()).contains(van.author());
    assertThat(buoy.core().board().peers()).extracting(Peer::author).containsExactly(mast.author());
  }

  @Test
  void aReaderThatLooksIntoAFolderSeldomMissesNoReportAndNoProfile() {
    VirtualCell folder =
        swarm.cell("drop", new LinkLimits(49_152, true, 262_144, LinkLimits.Medium.FOLDER, 0));
    VirtualNode gate = swarm.node("gate", folder, farm);
    VirtualNode desk = swarm.node("desk", folder);
    gate.profile = Optional.of(NodeProfile.BLANK);
    List<Bytes> files = new ArrayList<>();
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode node, VirtualCell to, Channel channel, int slot, Bytes frame) {
            if (node.equals(gate) && to.equals(folder) && !channel.retained()) {
              files.add(frame);
            }
          }
        });
    folder.deaf(desk, true);
    swarm.startAll();
    for (HealthState state : List.of(HealthState.OK, HealthState.CRITICAL, HealthState.OK)) {
      barn.machine = () -> Findings.of(List.of(new Reading("tank_pct", 2_000, state)));
      swarm.run(2 * MINUTE);
      // As in a folder: only the newest beacon, then the files that are not replaced.
      folder.onRadioFrame(
          desk, Channel.BEACON, gate.id(), folder.retainedOf(gate).get(Channel.BEACON));
      List.copyOf(files)
          .forEach(frame -> folder.onRadioFrame(desk, Channel.DELTA, gate.id(), frame));
      files.clear();
      swarm.run(SECOND);
      assertThat(view(desk, barn).peer().flatMap(Peer::report).map(HealthReport::state))
          .contains(state);
      assertThat(view(desk, gate).peer().flatMap(Peer::profile)).isPresent();
    }
  }

  private PeerView view(VirtualNode at, VirtualNode of) {
    return at.core().board().view(of.author(), at.wallMillis()).orElseThrow();
  }

  private long heard(VirtualNode at, VirtualNode of) {
    return at.core().board().peer(of.author()).orElseThrow().lastSeenWallMillis();
  }
}
