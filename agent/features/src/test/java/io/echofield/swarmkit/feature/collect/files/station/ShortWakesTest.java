package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.clock.SimulatedClocks;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** A source with {@code expect: 1d} on a station whose power is cut after each wake. */
class ShortWakesTest {
  private static final long HOUR = 3_600_000;

  private final RandomGenerator random = new SplittableRandom(1);
  private final SimulatedTree folder = new SimulatedTree(random);
  private final SimulatedTree state = new SimulatedTree(random);
  private final SimulatedClocks clocks = new SimulatedClocks();

  private SourceSummary wakeAfter(long offMillis) throws IOException {
    state.losePower();
    clocks.step(offMillis);
    try (FolderStream stream =
        new FolderStream(
            CollectSimulation.sourceWith(Optional.empty()),
            folder,
            new SimulatedDisks(),
            state,
            path -> true,
            clocks,
            1,
            Manifest.LARGE_FILE_BYTES,
            random)) {
      for (long end = stream.now() + 240_000; stream.now() < end; ) {
        stream.advance();
        clocks.run(Math.max(1, Math.min(end, stream.nextAdvanceMillis()) - stream.now()));
      }
      return stream.summary().build();
    }
  }

  @Test
  void onlyExpectCountsTheNights() throws IOException {
    folder.put("1.jpg", Bytes.ofHex("01"), 1);
    assertThat(wakeAfter(0).getFaultsList()).isEmpty();
    assertThat(wakeAfter(13 * HOUR).getFaultsList()).isEmpty();

    SourceSummary third = wakeAfter(13 * HOUR);
    assertThat(SourceFaults.kinds(third)).containsExactly(SourceFault.Kind.SILENT);
    assertThat(third.getOldestAgeSeconds()).isBetween(600L, 720L);

    folder.put("2.jpg", Bytes.ofHex("02"), 2);
    assertThat(wakeAfter(13 * HOUR).getFaultsList()).isEmpty();
  }

  @Test
  void aWallClockThatAnEarlierReleaseHasCopiedIsIgnored() throws IOException {
    assertThat(wakeAfter(0).getFaultsList()).isEmpty();
    CheckpointFile checkpoint = new CheckpointFile(state);
    checkpoint.save(checkpoint.get().toBuilder());

    assertThat(wakeAfter(48 * HOUR).getFaultsList()).isEmpty();
  }
}
