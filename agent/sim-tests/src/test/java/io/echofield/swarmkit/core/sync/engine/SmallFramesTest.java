package io.echofield.swarmkit.core.sync.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links with the smallest frames. */
class SmallFramesTest {
  private static final long HOUR = 3_600_000;

  /** An entry too large for a segment is left out of the tail and comes by reconciliation. */
  @Test
  @Shows("X-16")
  void anEntryLargerThanAFrameReachesOthersOverARetainingLink() {
    VirtualSwarm swarm = swarm(200, true);
    VirtualNode a = swarm.node(0);
    a.add(swarm.node(1), "an-action-with-a-rather-long-nam");
    assertThat(swarm.runUntil(swarm::converged, HOUR)).isNotNegative();
    assertThat(swarm.node(1).core().ledger().index().taskCount()).isOne();
  }

  /** With leases and large counters. */
  @ParameterizedTest(name = "{0} bytes")
  @ValueSource(ints = {180, 200, 256})
  @Needs.Time
  void aBeaconFitsAndKeepsItsLeases(int frameBytes) {
    VirtualSwarm swarm = swarm(frameBytes, false);
    int[] largest = new int[1];
    int[] leases = new int[1];
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
            largest[0] = Math.max(largest[0], frame.size());
            if (swarm.decode(frame) instanceof Decoded.Accepted<Frame> read
                && read.value().message() instanceof Message.Beacon beacon) {
              leases[0] = Math.max(leases[0], beacon.leases().size());
            }
          }
        });
    swarm.run(24 * HOUR);
    swarm.nodes().forEach(node -> node.remedyMillis = 60_000);
    IntStream.range(0, 40).forEach(i -> swarm.node(0).addForAny("noop", 1));
    swarm.run(HOUR);
    assertThat(largest[0]).isLessThanOrEqualTo(frameBytes);
    assertThat(leases[0]).isPositive();
  }

  private static VirtualSwarm swarm(int frameBytes, boolean retained) {
    VirtualSwarm swarm = VirtualSwarm.closed(1);
    VirtualCell cell = swarm.cell("lan", new LinkLimits(frameBytes, retained, 262_144));
    swarm.node(cell);
    swarm.node(cell);
    swarm.startAll();
    swarm.run(60_000);
    return swarm;
  }
}
