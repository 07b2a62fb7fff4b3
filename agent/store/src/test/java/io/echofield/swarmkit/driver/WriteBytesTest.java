package io.echofield.swarmkit.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.RandomWrites;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testkit.NodeStoreContract;
import io.echofield.swarmkit.wire.WriteWire;
import java.util.List;

/** The estimate is the size in the journal or slightly more. */
class WriteBytesTest {
  private static final int BATCHES = 50;

  private final WriteWire codec = new WriteWire(NodeStoreContract.CODEC);

  @Seeded({1, 2, 3, 4})
  void theEstimateIsAtLeastTheJournalSizeAndNotMuchMore(long seed) {
    RandomWrites source = new RandomWrites(seed, NodeStoreContract.CODEC);
    for (int i = 0; i < BATCHES; i++) {
      for (Write write : source.batch(40)) {
        long encoded = codec.encode(List.of(write)).size();
        assertThat(WriteBytes.of(List.of(write)))
            .as("%s", write)
            .isBetween(encoded, 3 * encoded + 400);
      }
    }
  }
}
