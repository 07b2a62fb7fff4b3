package io.echofield.swarmkit.core.sync.frames;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.FrameWire;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The parts that a beacon omits in small frames. */
@Shows("X-47")
class BeaconFitTest {
  private final SwarmParts parts = new SwarmParts();
  private final FrameCodec codec =
      new FrameWire(
          parts.hash(), Bytes.copyOf(new byte[32]), ToyKeys.of("a").author(), parts.codec());

  @Test
  void theProfileIsRemovedFirstAndCompletely() {
    NodeProfile.Action action =
        new NodeProfile.Action(new ActionName("a"), "x".repeat(100), List.of(), false, false);
    NodeProfile profile = new NodeProfile(new TreeMap<>(), "auto", "", List.of(action), false);
    Message.Beacon beacon =
        new Message.Beacon(
            new Message.Stamp(1, 1),
            Digests.NONE,
            0,
            0,
            false,
            List.of(),
            Optional.empty(),
            "base",
            Bytes.EMPTY,
            false,
            "1.0",
            List.of(),
            Optional.of(profile),
            Message.Beacon.LinkUsage.NONE);
    int whole = codec.encode(beacon, Optional.empty()).size();
    assertThat(BeaconFit.fit(beacon, false, codec, whole)).isEqualTo(beacon);
    Message.Beacon fitting = BeaconFit.fit(beacon, false, codec, whole - 1);
    assertThat(fitting).isEqualTo(beacon.withoutProfile());
    assertThat(fitting.version()).isEqualTo("1.0");
  }
}
