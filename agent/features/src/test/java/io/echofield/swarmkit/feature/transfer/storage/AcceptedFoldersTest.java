package io.echofield.swarmkit.feature.transfer.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.OpenFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcceptedFoldersTest {
  @TempDir Path home;
  private Path key;
  private AcceptedFolders folders;

  @BeforeEach
  void makeFolders() throws IOException {
    Path data = Files.createDirectories(home.resolve("maps/node/keys")).getParent();
    key = Files.writeString(data.resolve("keys/node.key"), "secret");
    Path config = Files.writeString(home.resolve("maps/config.yaml"), "");
    Files.createDirectories(home.resolve("maps/north"));
    Files.createDirectories(home.resolve("maps/.ssh"));
    Files.createDirectories(home.resolve("maps-2"));
    Files.writeString(home.resolve("maps/north/a"), "map");
    Files.writeString(home.resolve("maps-2/a"), "other");
    Files.createSymbolicLink(home.resolve("maps/out"), home.resolve("maps-2"));
    Files.createSymbolicLink(home.resolve("maps/link"), key);
    Files.createSymbolicLink(home.resolve("alias"), data);
    Files.createLink(home.resolve("maps/hard"), key);
    folders =
        new AcceptedFolders(
            List.of(home + "/maps", home + "/alias", home + "/alias/keys", "/proc", "/etc"),
            List.of(data, config));
  }

  @Test
  void aFileBelowAnAcceptedFolderIsReadAndWritten() throws IOException {
    try (FileChannel file = folders.read(home + "/maps/north/a");
        OpenFolder folder = folders.openForWriting(home + "/maps/north/b")) {
      assertThat(file.size()).isEqualTo(3);
      folder.write("b").close();
    }
    assertThat(Files.getPosixFilePermissions(home.resolve("maps/north/b")))
        .doesNotContain(PosixFilePermission.OWNER_EXECUTE, PosixFilePermission.OTHERS_WRITE);
  }

  @ParameterizedTest
  @CsvSource({
    "maps-2/a, has not accepted",
    "maps/../maps-2/a, no . or ..",
    "maps//north/a, no . or ..",
    "maps/out/a, is a link",
    "maps/link, is a link",
    "maps/north, no ordinary file",
    "maps/hard, the node itself",
    "maps/node/keys/node.key, the node itself",
    "maps/node/accept.yaml, the node itself",
    "alias/keys/node.key, the node itself",
    "alias/accept.yaml, the node itself",
    "maps/config.yaml, the node itself",
    "maps/.ssh/authorized_keys, hidden",
  })
  void nothingLeadsOutOfThemOrToTheNode(String path, String reason) {
    assertThatThrownBy(() -> folders.read(home + "/" + path)).hasMessageContaining(reason);
    assertThatThrownBy(() -> folders.openForWriting(home + "/" + path))
        .hasMessageContaining(reason);
  }

  @Test
  void theSystemAndProgramsStayAsTheyAre() throws IOException {
    Path script = Files.writeString(home.resolve("maps/check"), "");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));

    assertThatThrownBy(() -> folders.openForWriting(script.toString()))
        .hasMessageContaining("executable");
    assertThatThrownBy(() -> folders.openForWriting("/etc/crontab"))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> folders.read("/proc/1/environ")).hasMessageContaining("the system");
    assertThatThrownBy(() -> folders.readNamed(key.toString()))
        .hasMessageContaining("the node itself");
  }

  @Test
  void aFolderThatIsExchangedForALinkMeanwhileStillGetsTheFile() throws IOException {
    try (OpenFolder folder = folders.openForWriting(home + "/maps/north/b")) {
      Files.move(home.resolve("maps/north"), home.resolve("maps/moved"));
      Files.createSymbolicLink(home.resolve("maps/north"), home.resolve("maps-2"));
      folder.write("b.part").close();
      folder.rename("b.part", "b");
    }
    assertThat(home.resolve("maps/moved/b")).exists();
    assertThat(home.resolve("maps-2/b")).doesNotExist();
  }

  @Test
  void aFileThatWouldFillTheDiskIsRefused() throws IOException {
    long free = home.toFile().getUsableSpace();

    try (FileTree tree = FileTrees.REAL.open(home)) {
      assertThatThrownBy(() -> tree.requireRoom(free, free)).hasMessageContaining("no room");
    }
  }
}
