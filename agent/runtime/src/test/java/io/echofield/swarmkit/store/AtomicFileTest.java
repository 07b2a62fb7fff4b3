package io.echofield.swarmkit.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
  @TempDir Path folder;

  @Test
  void aDraftThatIsNotCommittedChangesNothing() throws IOException {
    Path file = Files.writeString(folder.resolve("state"), "old");
    try (AtomicFile draft = AtomicFile.beside(file)) {
      draft.out().write('x');
    }
    assertThat(file).hasContent("old");
    assertThat(folder.toFile().list()).containsExactly("state");
  }

  @Test
  void aLinkInPlaceOfTheDraftIsNotFollowed() throws IOException {
    Path other = Files.writeString(folder.resolve("other"), "untouched");
    Path draft = Files.createSymbolicLink(folder.resolve("draft"), other);
    AtomicFile.write(draft, folder.resolve("state"), new byte[] {'x'});
    assertThat(folder.resolve("state")).hasContent("x");
    assertThat(other).hasContent("untouched");
  }
}
