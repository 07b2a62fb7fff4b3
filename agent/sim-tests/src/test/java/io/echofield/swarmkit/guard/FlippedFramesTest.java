package io.echofield.swarmkit.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Frames of real nodes, each with one flipped bit. {@code -Dechofield.frames=N} tests N frames. */
@Campaign
@Shortened
class FlippedFramesTest {
  private static final int FRAMES = Sizes.of("frames", Sizes.shortened(40, 200), 10_000);
  private static final int KINDS = Message.class.getPermittedSubclasses().length;
  private static final long MINUTE = 60_000;

  private final SplittableRandom random = new SplittableRandom(Sizes.firstSeed());

  @Test
  void noFrameWithAFlippedBitIsAcceptedAndTheLedgerStaysAsItWas() {
    VirtualSwarm swarm = VirtualSwarm.closed(Sizes.firstSeed());
    List<Bytes> frames = frames(swarm);
    VirtualNode reader = swarm.node(0);
    FrameCodec codec = swarm.frames(reader.author());
    String before = reader.state();
    long refusedBefore = refused(reader);
    long flipped = 0;
    for (Bytes frame : frames) {
      assertThat(codec.decode(frame)).isInstanceOf(Decoded.Accepted.class);
      for (int at = 0; at < frame.size(); at++) {
        byte[] bytes = frame.toArray();
        bytes[at] ^= (byte) (1 << random.nextInt(8));
        reader.receive(
            reader.cells().get(0), Channel.DELTA, swarm.node(1).id(), false, Bytes.copyOf(bytes));
        flipped++;
      }
    }
    assertThat(refused(reader) - refusedBefore).as("seed %d", Sizes.firstSeed()).isEqualTo(flipped);
    assertThat(reader.state()).as("seed %d", Sizes.firstSeed()).isEqualTo(before);
  }

  private static long refused(VirtualNode node) {
    return node.core().rejections().counts().values().stream().mapToLong(Long::longValue).sum();
  }

  /** As many frames of each kind as there are, up to an equal share. */
  private static List<Bytes> frames(VirtualSwarm swarm) {
    Map<String, List<Bytes>> byKind = new TreeMap<>();
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
            Frame read = ((Decoded.Accepted<Frame>) swarm.decode(frame)).value();
            byKind
                .computeIfAbsent(
                    read.message().getClass().getSimpleName(), kind -> new ArrayList<>())
                .add(frame);
          }
        });
    VirtualCell lan = swarm.cell("lan");
    VirtualCell radio = swarm.cell("radio", LinkLimits.radio(200, 200));
    swarm.node(lan, radio);
    swarm.node(lan);
    swarm.node(radio);
    swarm.startAll();
    while (byKind.size() < KINDS || byKind.values().stream().mapToInt(List::size).sum() < FRAMES) {
      swarm.nodes().forEach(node -> node.cells().forEach(node::cut));
      for (VirtualNode node : swarm.nodes()) {
        node.command(longTask(node));
        node.add(swarm.node(0), "noop");
      }
      swarm.run(MINUTE);
      swarm.nodes().forEach(node -> node.cells().forEach(node::heal));
      swarm.run(5 * MINUTE);
    }
    return choose(byKind);
  }

  private static List<Bytes> choose(Map<String, List<Bytes>> byKind) {
    List<Bytes> chosen = new ArrayList<>();
    for (int i = 0; chosen.size() < FRAMES; i++) {
      for (List<Bytes> kind : byKind.values()) {
        if (i < kind.size() && chosen.size() < FRAMES) {
          chosen.add(kind.get(i));
        }
      }
    }
    return chosen;
  }

  /** An entry that needs several frames by radio. */
  private static Command longTask(VirtualNode target) {
    Spec spec = Spec.of(Map.of("text", "long ".repeat(80)));
    return new Command.AddTask(
        new ActionName("notify"),
        Optional.of(target.author()),
        List.of(),
        Optional.empty(),
        spec,
        false,
        false,
        Optional.empty());
  }
}
