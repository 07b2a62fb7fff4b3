package io.echofield.swarmkit.core.node.claim;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static io.echofield.swarmkit.core.node.SwarmTasks.addAny;
import static io.echofield.swarmkit.core.node.SwarmTasks.runs;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.SwarmTasks;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.LinkQuality;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For whom and how long a claim waits before its task starts. */
class ClaimSettlingTest {
  private static final LinkLimits FOLDER =
      new LinkLimits(LinkLimits.LAN_FRAME_BYTES, true, 524_288, LinkLimits.Medium.FOLDER, 0);
  private static final LinkLimits RADIO = LinkLimits.radio(200, 200);

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);

  private void start() {
    swarm.nodes().forEach(node -> node.maxAgeMillis = 30 * MINUTE);
    swarm.startAll();
    swarm.run(5 * MINUTE);
  }

  private List<TaskId> add(VirtualNode creator, int count) {
    List<TaskId> tasks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      tasks.add(addAny(creator, "noop"));
      swarm.run(100);
    }
    return tasks;
  }

  private void assertEachRunsOnce(List<TaskId> tasks, long withinMillis) {
    swarm.run(withinMillis);
    assertThat(tasks).allSatisfy(task -> assertThat(runs(swarm, task)).isEqualTo(1));
  }

  private long millisUntilStart(VirtualNode creator) {
    TaskId task = addAny(creator, "noop");
    return swarm.runUntil(() -> runs(swarm, task) > 0, 60 * MINUTE);
  }

  @ParameterizedTest(name = "{0} ms")
  @ValueSource(longs = {1_000, 7_000})
  @Shows("C-17")
  @Shortened
  @Needs.Time
  @Gate
  void overAFolderNoTaskRunsTwice(long legMillis) {
    VirtualCell folder = swarm.cell("folder", FOLDER);
    folder.quality = new LinkQuality(0, 0, legMillis / 2, legMillis);
    VirtualNode creator = swarm.node(folder);
    swarm.node(folder);
    swarm.node(folder);
    start();
    assertEachRunsOnce(add(creator, Sizes.shortened(15, 60)), 10 * MINUTE);
  }

  @Test
  @Shows({"C-16", "C-17"})
  void byRadioNoTaskRunsTwice() {
    VirtualCell radio = swarm.cell("radio", RADIO);
    radio.quality = new LinkQuality(0, 0, 1_000, 4_000);
    VirtualNode creator = swarm.node(radio);
    swarm.node(radio);
    swarm.node(radio);
    swarm.nodes().forEach(node -> node.remedyMillis = 3 * MINUTE);
    start();
    assertEachRunsOnce(add(creator, 6), 60 * MINUTE);
  }

  @Test
  @Shows("C-16")
  void radioAndMeteredCandidatesClaimLastAndDelayNobody() {
    VirtualCell lan = swarm.cell("lan");
    VirtualCell radio = swarm.cell("radio", RADIO);
    swarm.node(lan, radio);
    VirtualNode office = swarm.node(lan);
    VirtualNode sensor = swarm.node(radio);
    VirtualNode van = swarm.node(lan);
    van.metered = true;
    start();
    for (int i = 0; i < 12; i++) {
      assertThat(millisUntilStart(office)).isBetween(500L, 530L);
      swarm.run(MINUTE);
    }
    List<TaskId> fromAfar = List.of(addAny(sensor, "noop"), addAny(van, "noop"));
    assertEachRunsOnce(fromAfar, 5_000);
    assertEachRunsOnce(fromAfar, 30 * MINUTE);
    assertThat(sensor.executedJobs).isEmpty();
    assertThat(van.executedJobs).isEmpty();
  }

  @Test
  @Shows("C-17")
  void aRestartedRadioNodeWaitsForAGatewayWhoseStatusWasLost() {
    VirtualCell radio = swarm.cell("radio", RADIO);
    radio.quality = new LinkQuality(0, 0, 1_000, 4_000);
    VirtualNode gateway = swarm.node(swarm.cell("lan"), radio);
    VirtualNode sensor = swarm.node(radio);
    swarm.node(radio);
    start();
    radio.mute(gateway, true);
    radio.deaf(gateway, true);
    sensor.restart();
    swarm.run(31 * MINUTE);

    for (int i = 0; i < 4; i++) {
      assertThat(millisUntilStart(sensor)).as("a round trip by radio").isGreaterThan(2 * MINUTE);
    }
  }

  @Test
  @Shows("C-17")
  void aRestartedNodeWaitsForASiteWhoseStatusWasLost() {
    VirtualCell radio = swarm.cell("radio", RADIO);
    VirtualCell lan = swarm.cell("south");
    VirtualNode north = swarm.node(swarm.cell("north"), radio);
    VirtualNode gateway = swarm.node(lan, radio);
    VirtualNode office = swarm.node(lan);
    office.labels.put("role", "worker");
    start();
    radio.mute(north, true);
    swarm.run(31 * MINUTE);
    office.restart();
    swarm.run(MINUTE);
    TaskId task = SwarmTasks.addLabelled(north, "role=worker");
    gateway.importEntries(List.of(SwarmTasks.view(north, task).create()));
    assertThat(swarm.runUntil(() -> runs(office, task) > 0, 10 * MINUTE))
        .as("a round trip by radio")
        .isGreaterThan(2 * MINUTE);
  }

  @Test
  @Shows("C-16")
  void ofTwoSitesThatARadioJoinsEachRunsItsOwnTasksWithoutDelay() {
    VirtualCell radio = swarm.cell("radio", RADIO);
    radio.quality = new LinkQuality(0, 0, 1_000, 4_000);
    List<VirtualNode> offices = new ArrayList<>();
    for (String name : List.of("north", "south")) {
      VirtualCell lan = swarm.cell(name);
      swarm.node(lan, radio);
      offices.add(swarm.node(lan));
    }
    start();
    for (int i = 0; i < 6; i++) {
      assertThat(millisUntilStart(offices.get(i % 2))).isBetween(500L, 530L);
      swarm.run(10 * MINUTE);
    }
    assertThat(swarm.nodes().stream().mapToInt(node -> node.executedJobs.size()).sum())
        .isEqualTo(6);
  }

  @Test
  @Shows("C-17")
  void aNeighbourThatFreezesDelaysOthersForOneLeaseOnce() {
    VirtualCell lan = swarm.cell("lan");
    VirtualNode creator = swarm.node(lan);
    VirtualNode frozen = swarm.node(lan);
    start();
    frozen.suspend();
    TaskId first = addAny(creator, "noop");
    swarm.run(5_000);
    assertThat(creator.core().waitReason(first.key()).orElseThrow().text("peer"))
        .isEqualTo(creator.core().nameOf(frozen.author()));
    assertThat(5_000 + swarm.runUntil(() -> runs(creator, first) > 0, 10 * MINUTE))
        .isBetween(NodeSettings.LEASE_MILLIS, NodeSettings.LEASE_MILLIS + 1_000);
    swarm.run(1_000);
    assertThat(millisUntilStart(creator)).isBetween(500L, 1_000L);
  }

  @Test
  @Shows("C-17")
  void aNeighbourWithAFullDiskDelaysOthersOnlyOnce() {
    VirtualCell lan = swarm.cell("lan");
    VirtualNode creator = swarm.node(lan);
    VirtualNode full = swarm.node(lan);
    start();
    full.diskFull = true;
    assertThat(millisUntilStart(creator)).isBetween(500L, NodeSettings.LEASE_MILLIS + 1_000);
    for (int i = 0; i < 5; i++) {
      swarm.run(MINUTE);
      assertThat(millisUntilStart(creator)).isBetween(500L, 1_000L);
    }
  }

  @Test
  @Shows("C-18")
  void aRestartOfTheBrokerIsNoPartition() {
    VirtualSwarm fleet = VirtualSwarm.ofOneCell(1, 3);
    fleet.run(MINUTE);
    List<TaskId> tasks = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      tasks.add(addAny(fleet.node(0), "noop"));
    }
    fleet.run(100);
    fleet.cell(0).stopBroker();
    fleet.run(20_000);
    TaskId meanwhile = addAny(fleet.node(1), "noop");
    fleet.run(1_000);
    assertThat(runs(fleet, meanwhile)).as("a new task does not wait").isEqualTo(1);
    fleet.cell(0).startBroker();
    fleet.run(MINUTE);
    assertThat(tasks).allSatisfy(task -> assertThat(runs(fleet, task)).isEqualTo(1));
  }

  @Test
  @Shows("C-17")
  void inALargeGroupReceiptsComeAsQuicklyAsInASmallOne() {
    VirtualCell lan = swarm.cell("lan");
    VirtualNode able = swarm.node(lan);
    able.labels.put("site", "north");
    for (int i = 0; i < 13; i++) {
      swarm.node(lan);
    }
    start();
    for (int i = 0; i < 5; i++) {
      TaskId task = SwarmTasks.addLabelled(able, "site=north");
      swarm.runUntil(() -> SwarmTasks.is(able, task, TaskStatus.CLAIMED), MINUTE);
      assertThat(swarm.runUntil(() -> runs(able, task) > 0, MINUTE))
          .isEqualTo(ClaimPlanner.SLOT_MILLIS);
    }
  }

  @Test
  @Shows("C-3")
  void nodesWhoseProfilesLackTheLabelGetNoTurn() {
    VirtualCell lan = swarm.cell("lan");
    VirtualNode able = swarm.node(lan);
    able.labels.put("site", "north");
    for (int i = 0; i < 5; i++) {
      swarm.node(lan).profile =
          Optional.of(new NodeProfile(new TreeMap<>(), "", "", List.of(), false));
    }
    start();
    for (int i = 0; i < 5; i++) {
      TaskId task = SwarmTasks.addLabelled(able, "site=north");
      assertThat(swarm.runUntil(() -> runs(able, task) > 0, MINUTE))
          .isEqualTo(ClaimPlanner.SLOT_MILLIS);
      swarm.run(1_000);
    }
  }

  @Test
  @Shows("C-6")
  @Needs.Time
  @Gate
  void aHolderBehindAGatewayKeepsItsTaskWhileItIsPresent() {
    VirtualCell near = swarm.cell("near");
    VirtualCell far = swarm.cell("far");
    VirtualNode creator = swarm.node(near);
    swarm.node(near, far);
    swarm.node(far);
    swarm.nodes().forEach(node -> node.remedyMillis = 30 * MINUTE);
    start();
    assertEachRunsOnce(add(creator, 3), 60 * MINUTE);
  }
}
