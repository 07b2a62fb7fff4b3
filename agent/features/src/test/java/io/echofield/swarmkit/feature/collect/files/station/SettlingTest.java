package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.cargo.Settling;
import java.io.IOException;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How long a drive waits for a source whose files settle in 30 s. */
class SettlingTest {
  private final CollectSimulation sim =
      new CollectSimulation(1, CollectSimulation.source(Optional.empty()));
  private Settling state = Settling.NONE;

  @BeforeEach
  void startWithoutALink() {
    sim.linkUp = false;
    sim.run(1);
  }

  private void write(String path, int size) {
    sim.write(path, sim.randomBytes(size), size);
  }

  /** Returns the seconds until the wait ends. The writer runs in each of them. */
  private int waitedSeconds(IntConsumer writer) throws IOException {
    int seconds = 0;
    state = sim.settling(Optional.empty());
    for (; state.pending() && seconds < 600; seconds++) {
      sim.run(1);
      writer.accept(seconds);
      state = sim.settling(Optional.of(state));
    }
    return seconds;
  }

  @Test
  void settledFilesCauseNoWait() throws IOException {
    write("a.jpg", 10);
    sim.run(40);
    assertThat(waitedSeconds(second -> {})).isZero();
  }

  @Test
  void aWaitingFileThatWasJustDeletedIsCountedAsLostFirst() throws IOException {
    write("a.jpg", 10);
    sim.run(40);
    sim.remove("a.jpg");
    sim.run(1);

    assertThat(waitedSeconds(second -> {})).isBetween(25, 35);
    assertThat(sim.summary().getWaitingFiles()).isZero();
    assertThat(sim.summary().getLosses(0).getFiles()).isOne();
  }

  @Test
  void laterFilesDoNotProlongTheWait() throws IOException {
    write("a.jpg", 10);
    sim.run(10);
    assertThat(waitedSeconds(second -> write(second + ".jpg", 10))).isBetween(20, 25);
    assertThat(state.unsettled()).isEmpty();
  }

  @Test
  void aFileThatKeepsChangingIsNamedAfterFourTimesSettle() throws IOException {
    write("log", 1);
    write("a.jpg", 10);
    sim.run(1);
    assertThat(waitedSeconds(second -> write("log", 2 + second))).isEqualTo(120);
    assertThat(state.unsettled()).containsExactly("log");
  }
}
