package io.echofield.swarmkit.machine;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootFilesTest {
  @TempDir private Path folder;

  /** Debian's /bin is a link, and its awk is one over another folder. */
  @Test
  void systemProgramsAreControlledByRoot() {
    assertThatCode(() -> RootFiles.check(Path.of("/bin/sh"))).doesNotThrowAnyException();
    assertThatCode(() -> RootFiles.check(Path.of("/usr/bin/awk"))).doesNotThrowAnyException();
  }

  @Test
  void aPathThroughAFolderThatOthersMayWriteIsNotControlledByRoot() throws IOException {
    Path script = Files.writeString(folder.resolve("script"), "");
    assertThatThrownBy(() -> RootFiles.check(script))
        .hasMessageContaining("others may change /tmp");
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("/bin/sh"));
    assertThatThrownBy(() -> RootFiles.check(link)).hasMessageContaining("root must not use");
  }

  @Test
  void aCommandMayNameOnlyFilesControlledByRoot() throws IOException {
    Path script = Files.writeString(folder.resolve("script"), "");
    for (String word :
        List.of(script.toString(), "--file=" + script, folder.resolve("later") + "")) {
      assertThatThrownBy(() -> RootFiles.checkCommand(List.of("/bin/sh", "-x", word)))
          .as(word)
          .hasMessageContaining("root must not use");
    }
    assertThatThrownBy(() -> RootFiles.checkCommand(List.of(script.toString())))
        .hasMessageContaining("root must not use");
    assertThatCode(
            () -> RootFiles.checkCommand(List.of("/bin/sh", "script", "/etc/passwd", "/none/x")))
        .doesNotThrowAnyException();
  }

  @Test
  void aMissingFileIsReported() {
    assertThatThrownBy(() -> RootFiles.check(Path.of("/usr/bin/ef-none")))
        .hasMessage("there is no /usr/bin/ef-none");
  }
}
