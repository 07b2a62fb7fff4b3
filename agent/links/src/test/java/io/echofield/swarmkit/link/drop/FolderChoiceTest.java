package io.echofield.swarmkit.link.drop;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In these tests a beacon contains only its sender's key. */
class FolderChoiceTest {
  private static final NodeId NAME = new NodeId("raspberrypi");
  private static final NodeId WITH_KEY = new NodeId("raspberrypi-55555555");
  private static final Author LOWER = author("111111111111");
  private static final Author SELF = author("555555555555");
  private static final Author HIGHER = author("999999999999");

  @TempDir Path root;

  @Test
  void aFreeFolderOrTheNodesOwnIsChosen() throws IOException {
    assertThat(choice(NAME).choose(now())).isEqualTo(NAME);
    Files.createDirectory(root.resolve(NAME.text()));
    assertThat(choice(NAME).choose(now())).isEqualTo(NAME);
    beacon(SELF);
    assertThat(choice(NAME).choose(now())).isEqualTo(NAME);
    assertThat(choice(NAME).mustYield(now())).isFalse();
  }

  @Test
  @Shows("W-5")
  void aLaterNodeChoosesAnotherFolder() throws IOException {
    beacon(HIGHER);
    assertThat(choice(NAME).choose(now())).isEqualTo(WITH_KEY);
    beacon(LOWER);
    assertThat(choice(NAME).choose(now())).isEqualTo(WITH_KEY);
  }

  @Test
  @Shows("W-5")
  void ofTwoNodesThatStartedTogetherTheLowerKeyKeepsTheFolder() throws IOException {
    FolderChoice choice = choice(NAME);
    assertThat(choice.choose(now())).isEqualTo(NAME);
    beacon(HIGHER);
    assertThat(choice.mustYield(now())).isFalse();
    beacon(LOWER);
    assertThat(choice.mustYield(now())).isTrue();
    beacon(SELF); // written before it was noticed
    assertThat(choice.choose(now())).isEqualTo(WITH_KEY);
  }

  @Test
  @Shows("W-5")
  void anAbandonedFolderIsFree() throws IOException {
    beacon(LOWER);
    long later = now() + OwnFolder.OUT_AGE_MILLIS_MAX + 60_000;
    assertThat(choice(NAME).choose(later)).isEqualTo(NAME);
    assertThat(choice(NAME).mustYield(later)).isFalse();
  }

  @Test
  void aLongNameIsCut() throws IOException {
    NodeId longest = new NodeId("a".repeat(NodeId.CHARACTERS_MAX));
    beacon(longest, LOWER);
    assertThat(choice(longest).choose(now()).text()).isEqualTo("a".repeat(23) + "-55555555");
  }

  private FolderChoice choice(NodeId name) {
    return new FolderChoice(root, name, SELF, frame -> Optional.of(new Author(frame)));
  }

  private void beacon(Author sender) throws IOException {
    beacon(NAME, sender);
  }

  private void beacon(NodeId name, Author sender) throws IOException {
    Path folder = Files.createDirectories(root.resolve(name.text()));
    Path beacon = Files.write(folder.resolve("beacon"), sender.bytes().toArray());
    Files.setLastModifiedTime(beacon, FileTime.fromMillis(now()));
  }

  private static long now() {
    return 1_800_000_000_000L;
  }

  private static Author author(String hex) {
    return new Author(Bytes.ofHex(hex));
  }
}
