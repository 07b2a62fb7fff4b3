package io.echofield.swarmkit.tools.bench;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RandomFileTest {
  private static final int SIZE = 1_000_003;

  @Test
  void onlyAnIntactCopyIsAccepted(@TempDir Path folder) throws IOException {
    Path file = RandomFile.write(folder.resolve("a"), SIZE);
    RandomFile.verify(file, SIZE);

    byte[] intact = Files.readAllBytes(file);
    byte[] changed = intact.clone();
    changed[SIZE - 1]++;
    byte[] other = Files.readAllBytes(RandomFile.write(folder.resolve("b"), SIZE));
    for (byte[] wrong :
        List.of(changed, other, Arrays.copyOf(intact, SIZE - 1), Arrays.copyOf(intact, SIZE + 1))) {
      Files.write(file, wrong);
      assertThatIOException().isThrownBy(() -> RandomFile.verify(file, SIZE));
    }
  }
}
