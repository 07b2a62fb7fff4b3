package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A secret is created only if the disk has space for it. */
final class NewFileTest {
  @TempDir private Path folder;

  @Test
  void reservesSpaceBeforeTheSecretExists() throws IOException {
    Path path = folder.resolve("van-2.key");
    try (NewFile file = NewFile.createReserved(path, 100_000)) {
      assertThat(path).hasSize(100_000);
      file.write("the secret");
    }
    assertThat(path).hasContent("the secret");
    Path unused = folder.resolve("van-3.key");
    NewFile.createReserved(unused, 100_000).close();
    assertThat(unused).doesNotExist();
  }
}
