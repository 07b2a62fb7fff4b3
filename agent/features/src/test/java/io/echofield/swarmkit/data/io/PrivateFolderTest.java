package io.echofield.swarmkit.data.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFolderTest {
  @TempDir Path home;
  private Path path;
  private PrivateFolder folder;

  @BeforeEach
  void create() {
    path = home.resolve("own");
    folder = new PrivateFolder(FileTrees.REAL, path);
  }

  @Test
  void onlyWritingCreatesItAndForOneUserAlone() throws IOException {
    assertThat(folder.names()).isEmpty();
    assertThat(folder.readText("a", 9)).isEmpty();
    folder.delete("a");
    assertThat(path).doesNotExist();

    folder.writeText("a", "text");
    assertThat(folder.readText("a", 3)).contains("tex");
    assertThat(folder.stat("")).map(FileTree.Stat::mode).contains(0700);
    assertThat(folder.stat("a")).map(FileTree.Stat::mode).contains(0600);
  }

  @Test
  void nothingIsWrittenWhereOthersMayWrite() throws IOException {
    Files.setPosixFilePermissions(Files.createDirectory(path), FileModes.permissions(0770));
    assertThatThrownBy(() -> folder.writeText("a", "")).hasMessageContaining("other users");
  }

  @Test
  void itMayBeALinkButItsFilesMayNot() throws IOException {
    Files.createSymbolicLink(path, Files.createTempDirectory(home, "disk"));
    Path other = Files.writeString(home.resolve("other"), "kept");
    Files.createSymbolicLink(path.resolve("a"), other);
    Files.createSymbolicLink(path.resolve("a.new"), other);

    assertThatThrownBy(() -> folder.readText("a", 9)).hasMessageContaining("is a link");
    folder.writeText("a", "text");
    assertThat(other).hasContent("kept");
  }

  @Test
  void anInterruptFailsAWriteWithAnIoExceptionAndLeavesNoDraft() throws IOException {
    folder.writeText("a", "old");
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> folder.writeText("a", "new")).isInstanceOf(IOException.class);
      assertThat(folder.names()).containsExactly("a");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(folder.readText("a", 9)).contains("old");
  }
}
