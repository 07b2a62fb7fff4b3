package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualBridge;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A van whose link costs money, at a site with other nodes. */
@Shows("X-50")
class MeteredTest {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final Findings LOW =
      Findings.of(List.of(new Reading("tank_pct", 9_000, HealthState.DEGRADED)));

  private final VirtualSwarm swarm =
      new VirtualSwarm(new VirtualSettings(1, false, ToyKeys.RING, 10 * SECOND, 30 * SECOND, true));
  private final VirtualCell cell = swarm.cell("lan");
  private final Received received = new Received();
  private VirtualNode van;

  /** What the van receives and sends. */
  private final class Received implements SwarmWatcher {
    private final Map<Channel, Integer> frames = new EnumMap<>(Channel.class);
    private long bytes;

    void begin() {
      frames.clear();
      bytes = 0;
    }

    @Override
    public void onDelivery(
        VirtualNode node, VirtualCell from, Channel channel, boolean retained, Bytes frame) {
      if (node.equals(van)) {
        frames.merge(channel, 1, Integer::sum);
        bytes += frame.size();
      }
    }

    @Override
    public void onSend(VirtualNode node, VirtualCell to, Channel channel, int slot, Bytes frame) {
      bytes += node.equals(van) ? frame.size() : 0;
    }
  }

  private VirtualNode node() {
    VirtualNode node = swarm.node(cell);
    node.maxAgeMillis = 15 * MINUTE;
    return node;
  }

  /** Starts a van and so many others. */
  private List<VirtualNode> begin(int others) {
    List<VirtualNode> site = new ArrayList<>();
    for (int i = 0; i < others; i++) {
      site.add(node());
    }
    van = node();
    van.metered = true;
    swarm.startAll();
    swarm.watch(received);
    swarm.run(2 * MINUTE);
    received.begin();
    return site;
  }

  private static PeerState seen(VirtualNode by, VirtualNode other) {
    return by.core().board().view(other.author(), by.wallMillis()).orElseThrow().state();
  }

  private static boolean has(VirtualNode node, TaskId task, TaskStatus status) {
    return node.task(task).map(TaskView::status).filter(status::equals).isPresent();
  }

  @Test
  @Shows("X-49")
  @Campaign
  @Needs.Time
  void anIdleMeteredNodeAmongThirtyTransfersFewBytes() {
    List<VirtualNode> site = begin(29);
    int minutes = Sizes.of("metered.minutes", 30, 120);
    swarm.run(minutes * MINUTE);
    assertThat(received.frames).containsOnlyKeys(Channel.FEED);
    assertThat(received.bytes / minutes).as("bytes a minute").isLessThan(200);
    site.forEach(node -> assertThat(seen(van, node)).isEqualTo(PeerState.OK));
    site.forEach(node -> assertThat(seen(node, van)).isEqualTo(PeerState.OK));
  }

  @Test
  @Shows("X-49")
  void newTasksAndResultsTakeLessThanASecond() {
    List<VirtualNode> site = begin(9);
    TaskId forVan = site.get(3).add(van, "noop").orElseThrow();
    TaskId ofVan = van.add(site.get(5), "noop").orElseThrow();
    swarm.run(SECOND);
    assertThat(has(site.get(3), forVan, TaskStatus.DONE)).isTrue();
    assertThat(has(van, ofVan, TaskStatus.DONE)).isTrue();
  }

  @Test
  @Shows("X-49")
  void faultsAndSilenceOfPeersShowSoon() {
    List<VirtualNode> site = begin(5);
    VirtualNode pump = site.get(2);
    pump.machine = () -> Findings.of(List.of(new Reading("tank_pct", 2_000, HealthState.CRITICAL)));
    swarm.run(35 * SECOND);
    assertThat(seen(van, pump)).isEqualTo(PeerState.CRITICAL);
    pump.crash();
    swarm.run(3 * MINUTE);
    assertThat(seen(van, pump)).isEqualTo(PeerState.OFFLINE);
    pump.machine = () -> Findings.of(List.of());
    pump.start();
    swarm.run(MINUTE);
    assertThat(seen(van, pump)).isEqualTo(PeerState.OK);
  }

  @Test
  void aCriticalStateDoesNotWaitForTheBeaconThatGreetsANewPeer() {
    VirtualNode base = node();
    van = node();
    van.metered = true;
    swarm.startAll();
    swarm.run(5 * SECOND);
    van.machine = () -> Findings.of(List.of(new Reading("tank_pct", 2_000, HealthState.CRITICAL)));
    swarm.run(30 * SECOND);
    assertThat(seen(base, van)).isEqualTo(PeerState.CRITICAL);
  }

  @Test
  @Shows("X-49")
  void aDegradedNodeAndItsRecoveryShowSoonWhoeverItIs() {
    List<VirtualNode> site = begin(3);
    for (VirtualNode pump : List.of(site.get(0), site.get(1), site.get(2), van)) {
      VirtualNode reader = pump.equals(van) ? site.get(0) : van;
      swarm.run(5 * MINUTE);
      pump.machine = () -> LOW;
      swarm.run(35 * SECOND);
      assertThat(seen(reader, pump)).as("%s", pump).isEqualTo(PeerState.DEGRADED);
      pump.machine = () -> Findings.of(List.of());
      swarm.run(150 * SECOND);
      assertThat(seen(reader, pump)).as("%s", pump).isEqualTo(PeerState.OK);
    }
  }

  @Test
  @Shows("X-49")
  @Needs.Time
  void aFlappingPeerIsShownAsDegradedAndCostsLittle() {
    VirtualNode pump = node();
    begin(2);
    pump.machine = () -> swarm.nowMillis() / (30 * SECOND) % 2 == 0 ? LOW : Findings.of(List.of());
    swarm.run(10 * MINUTE);
    assertThat(seen(van, pump)).isEqualTo(PeerState.DEGRADED);
    swarm.run(110 * MINUTE);
    assertThat(received.bytes / 120).as("bytes a minute").isLessThan(200);
  }

  @Test
  @Shows("X-49")
  void aPauseOfAPeerIsKnownImmediately() {
    VirtualNode pump = begin(5).get(2);
    pump.machine = () -> Findings.of(List.of(new Reading("pause", 40_000, HealthState.OK)));
    swarm.run(33 * SECOND);
    assertThat(
            van.core().board().peer(pump.author()).orElseThrow().report().orElseThrow().readings())
        .extracting(Reading::name)
        .contains("pause");
  }

  @Test
  void aMeteredNodePublishesALastDocumentAtShutdown() {
    begin(1);
    long before = documents();
    van.sendShutdownNotice();
    assertThat(documents()).isEqualTo(before + 1);
  }

  @Test
  @Shows("X-49")
  void anotherNodeTakesOverTheFeed() {
    List<VirtualNode> site = begin(5);
    VirtualNode feeder = feeder(site);
    cell.publishesWills = true;
    feeder.crash();
    swarm.run(MINUTE);
    VirtualNode other = site.stream().filter(VirtualNode::isRunning).findFirst().orElseThrow();
    TaskId task = other.add(van, "noop").orElseThrow();
    swarm.run(SECOND);
    assertThat(has(other, task, TaskStatus.DONE)).isTrue();
  }

  @Test
  @Shows("X-49")
  void aFeederThatRestartsLeavesNoGap() {
    List<VirtualNode> site = begin(5);
    VirtualNode feeder = feeder(site);
    VirtualNode other =
        site.stream().filter(node -> !node.equals(feeder)).findFirst().orElseThrow();
    feeder.sendShutdownNotice();
    swarm.run(SECOND);
    feeder.crash();
    for (int added = 1; added <= 12; added++) {
      if (added == 3) {
        feeder.start();
      }
      swarm.run(10 * SECOND);
      assertThat(other.add(van, "noop")).isPresent();
      swarm.run(5 * SECOND);
      assertThat(van.executedJobs).as("tasks").hasSize(added);
    }
    assertThat(feeder(site)).isEqualTo(feeder);
  }

  @Test
  @Shows("X-49")
  void aReaderThatWasCutOffBehindABridgeLearnsWhoWasLostMeanwhile() {
    VirtualCell depot = swarm.cell("depot");
    VirtualBridge bridge = swarm.bridge(cell, depot);
    List<VirtualNode> site = new ArrayList<>(List.of(node(), node(), node()));
    van = swarm.node(depot);
    van.maxAgeMillis = 15 * MINUTE;
    van.metered = true;
    bridge.heal();
    swarm.startAll();
    swarm.run(2 * MINUTE);
    site.remove(feeder(site));
    bridge.cut();
    swarm.run(MINUTE);
    site.get(0).crash();
    swarm.run(20 * MINUTE);

    bridge.heal();
    swarm.run(10 * MINUTE);

    assertThat(seen(van, site.get(0)).isReachable()).isFalse();
    assertThat(seen(van, site.get(1))).isEqualTo(PeerState.OK);
  }

  private VirtualNode feeder(List<VirtualNode> site) {
    return site.stream()
        .filter(VirtualNode::isRunning)
        .filter(node -> node.core().publishesFeed(cell.name()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void entriesWrittenWithoutAFeederArriveWithTheNextFeed() {
    List<VirtualNode> site = begin(5);
    VirtualNode feeder = feeder(site);
    feeder.crash();
    VirtualNode other = site.stream().filter(VirtualNode::isRunning).findFirst().orElseThrow();
    TaskId task = other.add(van, "noop").orElseThrow();
    swarm.run(90 * SECOND);
    assertThat(has(other, task, TaskStatus.DONE)).isTrue();
  }

  @Test
  @Needs.Time
  void withoutANodeThatCanSendAFeedTasksComeFromTheTails() {
    List<VirtualNode> site = Stream.generate(this::node).limit(9).toList();
    site.forEach(node -> node.liveOnly = true);
    begin(0);
    swarm.run(4 * MINUTE);
    assertThat(received.frames.keySet()).isSubsetOf(Channel.TAIL);
    TaskId task = site.get(3).add(van, "noop").orElseThrow();
    swarm.run(15 * SECOND);
    assertThat(has(site.get(3), task, TaskStatus.DONE)).isTrue();
    swarm.run(HOUR);
    site.forEach(node -> assertThat(seen(van, node)).isEqualTo(PeerState.OK));
  }

  @Test
  void aLongAnyNodeTaskStaysWithTheMeteredNode() {
    begin(0);
    van.remedyMillis = 10 * MINUTE;
    TaskId task = van.addForAny("noop", 1).orElseThrow();
    swarm.run(20 * SECOND);
    assertThat(has(van, task, TaskStatus.RUNNING)).isTrue();
    List<VirtualNode> site = List.of(node(), node(), node());
    site.forEach(VirtualNode::start);
    swarm.run(15 * MINUTE);
    assertThat(has(site.get(0), task, TaskStatus.DONE)).isTrue();
    site.forEach(node -> assertThat(node.executedJobs).isEmpty());
  }

  @Test
  void meteredNodesAloneOnABrokerStillShareTheirTasks() {
    List<VirtualNode> vans = List.of(node(), node());
    vans.forEach(node -> node.metered = true);
    begin(0);
    swarm.run(10 * MINUTE);
    TaskId task = van.add(vans.get(0), "noop").orElseThrow();
    swarm.run(20 * SECOND);
    assertThat(has(van, task, TaskStatus.DONE)).isTrue();
    swarm.run(HOUR);
    assertThat(seen(van, vans.get(1))).isEqualTo(PeerState.OK);
  }

  @Test
  @Shows("T-9")
  void healthDocumentsAreRenewedOnChangesAndOtherwiseSeldom() {
    VirtualNode base = begin(1).get(0);
    swarm.run(HOUR);
    long idle = documents();
    swarm.run(HOUR);
    assertThat(documents() - idle).as("6 of one node and 2 of the other").isBetween(7L, 9L);
    long before = documents();
    base.machine = () -> Findings.of(List.of(new Reading("tank_pct", 2_000, HealthState.DEGRADED)));
    swarm.run(31 * SECOND);
    assertThat(documents() - before).isBetween(1L, 2L);
  }

  private long documents() {
    return cell.frames.getOrDefault(Channel.HEALTH, 0L);
  }

  @Test
  void entriesThatAMeteredNodeWroteOfflineArriveLater() {
    List<VirtualNode> site = begin(5);
    van.cut(cell);
    TaskId ofVan = van.add(site.get(1), "noop").orElseThrow();
    TaskId forVan = site.get(2).add(van, "noop").orElseThrow();
    swarm.run(20 * MINUTE);
    van.heal(cell);
    swarm.run(10 * SECOND);
    assertThat(has(site.get(3), ofVan, TaskStatus.DONE)).isTrue();
    assertThat(has(site.get(3), forVan, TaskStatus.DONE)).isTrue();
    assertThat(van.state()).isEqualTo(site.get(4).state());
  }
}
