package io.echofield.swarmkit.core.sync.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.pace.RepairBackoff;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A large cell stays quiet after a burst of tasks, also if its transport is too slow for the burst.
 */
@Needs.Time
class CrowdedCellTest {
  private static final int NODES = 40;
  private static final long MINUTE_MILLIS = 60_000;

  @Test
  @Shows("X-53")
  void anOrderForAllOnASlowTransportCausesFewReconciliations() {
    VirtualSwarm swarm = cell();
    swarm.cell(0).bytesPerSecond = 3_000;

    swarm.nodes().forEach(node -> swarm.node(0).add(node, "noop"));
    swarm.run(4 * MINUTE_MILLIS);

    assertThat(swarm.converged()).isTrue();
    assertThat(swarm.cell(0).frames.getOrDefault(Channel.SYNC, 0L)).isLessThan(16L * NODES);
  }

  @Test
  void nodesWithoutATaskSendNoHeadEach() {
    VirtualSwarm swarm = cell();
    swarm.nodes().forEach(node -> swarm.node(0).add(node, "noop"));
    swarm.run(2 * MINUTE_MILLIS);
    swarm.cell(0).frames.clear();

    swarm.nodes().subList(0, 5).forEach(node -> swarm.node(0).add(node, "noop"));
    swarm.run(MINUTE_MILLIS);

    assertThat(swarm.converged()).isTrue();
    assertThat(swarm.cell(0).frames.get(Channel.HEAD)).isLessThan(NODES / 2);
  }

  @ParameterizedTest(name = "{0} unread")
  @CsvSource({"0, true", "100, false"})
  @Shows("X-53")
  void aNodeRequestsLaterWhileManyFramesWaitUnread(int unread, boolean soon) {
    VirtualSwarm swarm = cell();
    VirtualNode slow = swarm.node(1);
    swarm.cell(0).deaf(slow, true);
    swarm.node(0).add(swarm.node(2), "noop");
    swarm.run(20_000);
    slow.core().setUnreadFrames(unread);
    swarm.cell(0).deaf(slow, false);
    List<Long> requests = requestTimes(swarm, slow);

    swarm.node(0).add(swarm.node(3), "noop");
    swarm.run(MINUTE_MILLIS / 2);

    assertThat(!requests.isEmpty()).isEqualTo(soon);
    assertThat(swarm.runUntil(swarm::converged, 10 * MINUTE_MILLIS)).isNotNegative();
  }

  @Test
  @Shows("X-54")
  void manyEntriesMakeNoMoreMembersReportEarlyThanOneEntry() {
    VirtualSwarm swarm = cell();
    VirtualNode author = swarm.node(0);
    // As on a slow transport, no member hears in time that another one has reported.
    swarm.nodes().subList(1, NODES).forEach(node -> swarm.cell(0).mute(node, true));
    Set<VirtualNode> early = new HashSet<>();
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
            early.add(node);
          }
        });
    for (int i = 0; i < 100; i++) {
      author.add(author, "noop");
    }
    swarm.run(3_000);

    assertThat(early).contains(author).hasSizeLessThan(NODES / 4);
    swarm.run(MINUTE_MILLIS / 2);
    assertThat(early).as("all report in the end").hasSize(NODES);
  }

  @Test
  @Shows("X-55")
  void aTaskInABusyGroupCostsItsMemberOneHeadAndNoBeacon() {
    VirtualSwarm swarm = cell();
    swarm.nodes().forEach(node -> node.remedyMillis = 1_000 + 100L * node.number());
    swarm.nodes().forEach(node -> swarm.node(0).add(swarm.node(0), "wait"));
    swarm.run(100); // until these have made the group busy

    swarm.nodes().forEach(node -> swarm.node(0).add(node, "noop"));
    swarm.run(7_000); // all are done, and periodic beacons are not due yet
    long beacons = frames(swarm, Channel.BEACON) + frames(swarm, Channel.PULSE);
    swarm.run(MINUTE_MILLIS);

    assertThat(swarm.converged()).isTrue();
    assertThat(frames(swarm, Channel.HEAD)).isBetween((long) NODES, NODES * 3L / 2);
    assertThat(beacons).isLessThan(NODES / 4);
  }

  @Test
  @Shows("X-55")
  void aMemberCatchesUpInAGroupThatStaysBusy() {
    VirtualSwarm swarm = cell();
    VirtualNode away = swarm.node(1);
    swarm.cell(0).deaf(away, true);
    swarm.node(2).add(away, "noop");
    swarm.run(MINUTE_MILLIS / 4);

    for (int second = 0; second < 120 && away.executedJobs.isEmpty(); second++) {
      swarm.cell(0).deaf(away, second < 5);
      for (int i = 0; i < 4; i++) {
        swarm.node(0).add(swarm.node(3 + (4 * second + i) % (NODES - 3)), "noop");
      }
      swarm.run(1_000);
    }

    assertThat(away.executedJobs).hasSize(1);
  }

  @ParameterizedTest(name = "after {0} min")
  @CsvSource({"0, true", "6, false"})
  @Shows("X-56")
  void membersThatReconnectSoonAnnounceThemselvesOnce(int minutes, boolean once) {
    VirtualSwarm swarm = cell();
    List<VirtualNode> moved = swarm.nodes().subList(0, 8);
    moved.forEach(node -> node.cut(swarm.cell(0)));
    swarm.run(1_000 + minutes * MINUTE_MILLIS);
    swarm.cell(0).frames.clear();

    for (VirtualNode node : moved) {
      node.heal(swarm.cell(0));
      swarm.run(1_000);
    }

    assertThat(frames(swarm, Channel.HEAD) < 2L * moved.size()).isEqualTo(once);
  }

  @Test
  @Shows("X-57")
  void membersDoNotAllReconcileWhenABurstEnds() {
    VirtualSwarm swarm = cell();
    swarm.nodes().forEach(node -> swarm.node(0).add(node, "noop"));
    swarm.run(2 * MINUTE_MILLIS);
    swarm.cell(0).frames.clear();
    VirtualNode behind = swarm.node(1);
    swarm.cell(0).deaf(behind, true);

    swarm.node(0).add(swarm.node(0), "noop");
    swarm.run(500);
    behind.add(behind, "noop"); // its beacon differs for every member
    for (int second = 0; second < 6; second++) {
      swarm.run(1_000);
      swarm.node(0).add(swarm.node(0), "noop");
    }
    swarm.run(5_000);

    assertThat(frames(swarm, Channel.SYNC)).isBetween(1L, NODES / 4L);
  }

  @Test
  @Shows("X-57")
  void anUnansweredRequestIsRepeatedOnlyAfterTwiceTheLongestWait() {
    VirtualSwarm swarm = cell();
    VirtualNode behind = swarm.node(1);
    swarm.cell(0).deaf(behind, true);
    swarm.node(0).add(swarm.node(0), "noop");
    swarm.run(1_000);
    swarm.cell(0).deaf(behind, false);
    swarm.cell(0).mute(behind, true);
    List<Long> requests = requestTimes(swarm, behind);

    swarm.node(0).add(swarm.node(0), "noop");
    for (int step = 0; step < 150; step++) {
      swarm.cell(0).deaf(behind, !requests.isEmpty());
      swarm.run(100);
    }

    assertThat(requests.get(1) - requests.get(0))
        .isGreaterThanOrEqualTo(2 * RepairBackoff.longestMillis(NODES - 1));
  }

  @Test
  @Shows("X-51")
  void aMemberThatMissedAnOrderForAllDoesNotReadAllOldEntries() {
    VirtualSwarm swarm = cell();
    for (int i = 0; i < 60; i++) {
      swarm.nodes().forEach(node -> addWaiting(node));
    }
    swarm.run(MINUTE_MILLIS);
    long oldBytes =
        swarm.cell(0).retained().entrySet().stream()
            .filter(kept -> kept.getKey().channel() == Channel.TAIL)
            .mapToLong(kept -> kept.getValue().frame().size())
            .sum();
    VirtualNode away = swarm.node(1);
    away.cut(swarm.cell(0));
    for (int i = 0; i < 100; i++) {
      swarm.node(0).add(swarm.node(0), "wait");
    }
    swarm.nodes().forEach(node -> swarm.node(0).add(node, "noop"));
    swarm.run(MINUTE_MILLIS);
    AtomicLong readBytes = new AtomicLong();
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onDelivery(
              VirtualNode node, VirtualCell cell, Channel channel, boolean retained, Bytes frame) {
            readBytes.addAndGet(channel == Channel.TAIL ? frame.size() : 0);
          }
        });

    swarm.cell(0).mute(away, true); // so that no answer is faster
    away.heal(swarm.cell(0));
    swarm.run(MINUTE_MILLIS / 2);

    assertThat(away.executedJobs).hasSize(1);
    assertThat(readBytes.get()).isLessThan(oldBytes / 2);
  }

  private static void addWaiting(VirtualNode node) {
    Spec spec = Spec.of(Map.of());
    node.command(
        new Command.AddTask(
            new ActionName("wait"),
            Optional.of(node.author()),
            List.of(),
            Optional.empty(),
            spec,
            false,
            false,
            Optional.empty()));
  }

  /** Returns a list to which the time of each further request of a node is added. */
  private static List<Long> requestTimes(VirtualSwarm swarm, VirtualNode asker) {
    List<Long> times = new ArrayList<>();
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
            if (node.equals(asker) && channel == Channel.SYNC) {
              times.add(swarm.nowMillis());
            }
          }
        });
    return times;
  }

  private static long frames(VirtualSwarm swarm, Channel channel) {
    return swarm.cell(0).frames.getOrDefault(channel, 0L);
  }

  private static VirtualSwarm cell() {
    VirtualSwarm swarm = VirtualSwarm.closed(1);
    VirtualCell cell = swarm.cell("lan");
    for (int i = 0; i < NODES; i++) {
      swarm.node(cell).maxAgeMillis = 15 * MINUTE_MILLIS;
    }
    swarm.startAll();
    swarm.run(2 * MINUTE_MILLIS);
    cell.frames.clear();
    return swarm;
  }

  @Test
  @Shows({"X-30", "X-58"})
  void anOrderForAllCostsEachMemberOneSignatureAndAShortHead() {
    VirtualSwarm swarm = cell();
    swarm.nodes().forEach(node -> node.remedyMillis = 1_000);
    swarm.nodes().forEach(node -> swarm.node(0).add(node, "noop"));
    swarm.run(4 * MINUTE_MILLIS);
    swarm.cell(0).frames.clear();
    Map<Channel, Integer> bytes = new EnumMap<>(Channel.class);
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
            bytes.merge(channel, frame.size(), Integer::sum);
          }
        });

    swarm.nodes().forEach(node -> swarm.node(0).add(node, "noop"));
    swarm.run(MINUTE_MILLIS);

    assertThat(swarm.converged()).isTrue();
    assertThat(swarm.nodes()).allMatch(node -> node.core().pendingEntries() == 0);
    // Each task is created, begun, ended and signed.
    assertThat(frames(swarm, Channel.DELTA)).isLessThan(NODES * 9L / 2);
    assertThat(bytes.get(Channel.HEAD)).isLessThan(NODES * 300);
  }

  @ParameterizedTest(name = "forwards: {0}")
  @CsvSource({"false, 1", "true, 16"})
  @Shows("X-58")
  void aHeadListsOtherLogsOnlyIfItsNodeBringsTheirEntries(boolean forwards, int logs) {
    VirtualSwarm swarm = cell();
    swarm.nodes().forEach(node -> swarm.node(0).add(node, "noop"));
    VirtualNode away = swarm.node(2);
    away.cut(swarm.cell(0));
    TaskId task = away.add(swarm.node(3), "wait").orElseThrow();
    swarm.run(2 * MINUTE_MILLIS);
    VirtualNode node = swarm.node(1);
    if (forwards) {
      node.importEntries(
          away.core().ledger().reader().live(task.key()).stream().map(StoredEntry::entry).toList());
      swarm.run(2 * MINUTE_MILLIS);
    }

    node.add(swarm.node(3), "wait");
    swarm.run(400);

    Bytes head = swarm.cell(0).retainedOf(node).get(Channel.HEAD);
    assertThat(((Decoded.Accepted<Frame>) swarm.decode(head)).value().message())
        .isInstanceOfSatisfying(
            Message.Head.class, sent -> assertThat(sent.heads().items()).hasSize(logs));
  }

  @Test
  @Shows("X-59")
  void nobodyRequestsWhatAMemberLostWithItsConnection() {
    VirtualSwarm swarm = cell();
    swarm.nodes().forEach(node -> swarm.node(0).add(node, "noop"));
    swarm.run(2 * MINUTE_MILLIS);
    VirtualNode moved = swarm.node(1);
    moved.cut(swarm.cell(0));
    moved.add(swarm.node(2), "wait");
    swarm.run(1_000);
    swarm.cell(0).frames.clear();

    moved.heal(swarm.cell(0));
    swarm.run(MINUTE_MILLIS);

    assertThat(swarm.converged()).isTrue();
    assertThat(frames(swarm, Channel.SYNC)).isZero();
  }
}
