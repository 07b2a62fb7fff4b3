package io.echofield.swarmkit.core.sync.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A large cell stays quiet after a burst of tasks, also if its transport is too slow for the burst.
 */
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
    slow.core().unreadFrames(unread);
    swarm.cell(0).deaf(slow, false);
    List<Long> requests = new ArrayList<>();
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void sent(
              VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
            if (node.equals(slow) && channel == Channel.SYNC) {
              requests.add(swarm.nowMillis());
            }
          }
        });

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
          public void sent(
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
}
