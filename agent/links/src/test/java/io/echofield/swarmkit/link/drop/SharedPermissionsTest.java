package io.echofield.swarmkit.link.drop;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.link.drop.FileNames.RetainedSlot;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.testing.AlsoAsRoot;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that files of nodes get the permissions that an administrator gave the shared folder. */
@AlsoAsRoot
class SharedPermissionsTest {
  private static final int OTHER_GROUP = 65_510;

  @TempDir Path folder;

  @ParameterizedTest(name = "mode {0}")
  @ValueSource(strings = {"2775", "2770", "1777", "0777", "0755", "0700"})
  void theFolderOfTheSwarmHasTheRightsOfTheSharedOne(String mode) throws IOException {
    setMode(folder, mode);
    open(folder);
    assertThat(mode(folder.resolve("swarm"))).isEqualTo(mode);
  }

  @Test
  void aSwarmsFolderThatIsThereKeepsItsRights() throws IOException {
    setMode(folder, "1777");
    Path swarm = Files.createDirectory(folder.resolve("swarm"));
    setMode(swarm, "0750");
    open(folder);
    assertThat(mode(swarm)).isEqualTo("0750");
  }

  @Test
  void readersOfTheSharedFolderMayReadANodesFiles() throws IOException {
    setMode(folder, "0775");
    OwnFolder own = open(folder);
    Path node = folder.resolve("swarm/node-a");
    setMode(node.resolve("out"), "0700"); // as with a umask of 077
    setMode(node, "0700");
    own.open();
    own.writeRetained(new RetainedSlot(Channel.BEACON, 0), Bytes.ofHex("01"));
    assertThat(mode(node)).isEqualTo("0755");
    assertThat(mode(node.resolve("out"))).isEqualTo("0755");
    Path file = Files.createFile(node.resolve("made-with-umask-077"));
    int byThisUmask = Integer.parseInt(mode(file), 8);
    assertThat(Integer.parseInt(mode(node.resolve("beacon")), 8)).isEqualTo(byThisUmask | 0644);

    setMode(file, "0600");
    SharedPermissions.makeFileReadable(file);
    assertThat(mode(file)).isEqualTo("0644");
  }

  @Test
  void theGroupIsPassedOnWithoutASetgidBitToo() throws IOException {
    int group = ThisUser.isRoot() ? OTHER_GROUP : group(folder); // only root can set any group
    Files.setAttribute(folder, "unix:gid", group);
    setMode(folder, "0770");
    open(folder).writeRetained(new RetainedSlot(Channel.BEACON, 0), Bytes.ofHex("01"));
    for (String made : new String[] {"swarm", "swarm/node-a", "swarm/node-a/beacon"}) {
      assertThat(group(folder.resolve(made))).as(made).isEqualTo(group);
    }
  }

  @Test
  void aLinkInPlaceOfTheFileIsNotFollowed() throws IOException {
    setMode(folder, "0755");
    Path victim = Files.createFile(folder.resolve("victim"));
    setMode(victim, "0600");
    SharedPermissions.makeFileReadable(Files.createSymbolicLink(folder.resolve("link"), victim));
    assertThat(mode(victim)).isEqualTo("0600");
  }

  @Test
  void aFileSystemWithoutRightsWorks() throws IOException {
    Path zip = folder.resolve("no-rights.zip");
    try (FileSystem plain = FileSystems.newFileSystem(zip, Map.of("create", "true"))) {
      Path shared = Files.createDirectory(plain.getPath("/shared"));
      SharedPermissions.share(Files.createDirectory(shared.resolve("swarm")));
      SharedPermissions.makeFileReadable(Files.createFile(shared.resolve("file")));
      assertThat(shared.resolve("file")).exists();
    }
  }

  private static OwnFolder open(Path shared) throws IOException {
    OwnFolder own = new OwnFolder(shared.resolve("swarm"), new NodeId("node-a"), 1, () -> 0);
    own.open();
    return own;
  }

  private static void setMode(Path file, String mode) throws IOException {
    Files.setAttribute(file, "unix:mode", Integer.parseInt(mode, 8));
  }

  private static String mode(Path file) throws IOException {
    int mode = (Integer) Files.getAttribute(file, "unix:mode", LinkOption.NOFOLLOW_LINKS);
    return Texts.format("%04o", mode & 07777);
  }

  private static int group(Path file) throws IOException {
    return (Integer) Files.getAttribute(file, "unix:gid");
  }
}
