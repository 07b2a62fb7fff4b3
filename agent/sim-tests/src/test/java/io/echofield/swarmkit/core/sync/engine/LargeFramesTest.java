package io.echofield.swarmkit.core.sync.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Send;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Needs;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No event of a node merges, reads or sends more than some hundred entries. */
class LargeFramesTest {
  private static final long MINUTE = 60_000;
  private static final ToyKeys WRITER = ToyKeys.of("author");
  private static final LogId LOG = new LogId(WRITER.author(), 3);

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell cell = swarm.cell("lan");
  private final VirtualNode node = swarm.node(cell);

  @Test
  void theEntriesOfAFrameAreTakenInSlicesAndBeforeTheNextFrame() {
    node.start();
    Stranger sender = new Stranger(node, cell, "sender");

    sender.brings(entries(1, 200));
    assertThat(node.core().isProcessingFrame()).isTrue();
    assertThat(held(node)).isBetween(1L, 100L);

    sender.brings(entries(201, 400));
    assertThat(held(node)).isBetween(201L, 300L);

    swarm.run(100);
    assertThat(node.core().isProcessingFrame()).isFalse();
    assertThat(held(node)).isEqualTo(400);
  }

  @Test
  @Needs.Time
  void aNewNodeGetsALongLogInShortEvents() {
    VirtualNode late = swarm.node(cell);
    node.start();
    for (int from = 1; from < 12_000; from += 500) {
      node.importEntries(entries(from, from + 499));
    }
    AtomicInteger most = new AtomicInteger();
    swarm.tamper(
        new Tamper() {
          @Override
          public Outcome outcome(VirtualNode of, Event event, Outcome outcome) {
            most.accumulateAndGet(sentEntries(outcome), Math::max);
            return outcome;
          }
        });
    swarm.run(MINUTE);

    late.start();

    assertThat(swarm.runUntil(() -> node.link(cell).pending() == 0, MINUTE)).isNotNegative();
    assertThat(held(late)).isEqualTo(12_000);
    assertThat(most.get()).isBetween(500, 2_500);
  }

  private int sentEntries(Outcome outcome) {
    int entries = 0;
    for (Send send : outcome.sends()) {
      if (send instanceof Send.OfFrame frame) {
        Message message = swarm.decode(frame.frame()).fold(Frame::message, reason -> null);
        entries += message instanceof Message.Delta delta ? delta.entries().size() : 0;
        entries += message instanceof Message.Entries some ? some.entries().size() : 0;
      }
    }
    return entries;
  }

  private static long held(VirtualNode by) {
    return by.core().ledger().log(LOG).count();
  }

  private static List<Entry> entries(int from, int to) {
    EntryCodec codec = new SwarmParts().codec();
    Body body = new Body.Life(0, 1, Phase.OPEN, "");
    Bytes task = Bytes.ofHex("0011223344556677");
    return IntStream.rangeClosed(from, to)
        .mapToObj(seq -> codec.compose(new Draft(LOG, seq, 0, task, HybridTime.ZERO, body), WRITER))
        .toList();
  }
}
