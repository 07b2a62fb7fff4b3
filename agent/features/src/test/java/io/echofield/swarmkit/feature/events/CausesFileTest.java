package io.echofield.swarmkit.feature.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.problem.FleetHistory.SavedState;
import io.echofield.swarmkit.api.problem.FleetHistory.StatePeriod;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.FailureDates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CausesFileTest {
  private static final SavedState KEPT =
      new SavedState(
          new TreeMap<>(Map.of("link ridge", new StatePeriod("down", 1_800_000_000_000L, true))),
          new TreeMap<>(Map.of(new Author(Bytes.ofHex("0011223344ff")), new LinkName("ridge"))),
          Optional.of(new FailureDates.Saved(1, 2, 3, new TreeMap<>(Map.of(TaskKey.of(4), 5L)))));
  private static final SavedState NOTHING =
      new SavedState(new TreeMap<>(), new TreeMap<>(), Optional.empty());

  @TempDir Path folder;

  @Test
  void causesAreReadAsTheyWereWritten() {
    Path file = folder.resolve("causes.json");
    assertThat(new CausesFile(file).read()).isEqualTo(NOTHING);
    new CausesFile(file).write(KEPT);
    assertThat(new CausesFile(file).read()).isEqualTo(KEPT);
  }

  @Test
  void aDamagedFileDoesNotPreventTheStart() throws IOException {
    Path file = folder.resolve("causes.json");
    new CausesFile(file).write(KEPT);
    byte[] whole = Files.readAllBytes(file);
    Random random = new Random(37);
    for (int at = 0; at < whole.length; at++) {
      Files.write(file, Arrays.copyOf(whole, at));
      assertThat(new CausesFile(file).read()).isEqualTo(NOTHING);
      byte[] changed = whole.clone();
      changed[at] = (byte) random.nextInt(256);
      Files.write(file, changed);
      assertThat(new CausesFile(file).read().periods()).hasSizeLessThan(2);
    }
  }
}
