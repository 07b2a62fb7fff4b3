package io.echofield.swarmkit.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.keys.NodeKeyFile;
import io.echofield.swarmkit.app.membership.keys.RosterFile;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.feature.pause.Pause;
import io.echofield.swarmkit.feature.pause.Pauses;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VitalFilesTest {
  @TempDir Path root;
  private NodeFolders folders;

  @BeforeEach
  void createKey() throws Exception {
    folders = new NodeFolders(root);
    Files.createDirectory(folders.store());
    NodeKeyFile.write(folders.keys(), Ed25519Signer.generate(new SplittableRandom(1)));
  }

  @Test
  @Needs.Time
  @Gate
  void aKeyThatDoesNotLoadIsRestoredAndReported() throws Exception {
    String lost = BrokerCertificate.loadOrCreate(root.resolve("lost")).exportAll().get(0);
    BrokerCertificate.loadOrCreate(folders.keys()).inherit(lost, pin -> List.of());
    RosterFile.write(folders.keys(), List.of());
    for (Path file : FolderListing.of(folders.keys(), "{node,roster,broker}*")) {
      byte[] intact = Files.readAllBytes(file);
      byte[] damaged = intact.clone();
      damaged[damaged.length / 2] ^= 1;
      Files.write(file, damaged);
      new VitalFiles(folders).repair();
      assertThat(file).hasBinaryContent(intact);
      assertThat(Files.deleteIfExists(folders.store().resolve("damaged"))).isTrue();
    }
  }

  @Test
  void anotherKeyWinsEvenWithLoosePermissions() throws Exception {
    NodeKeyFile.write(root.resolve("backup"), Ed25519Signer.generate(new SplittableRandom(2)));
    String other = Files.readString(root.resolve("backup/node.key"));
    Path file = Files.writeString(root.resolve("keys/node.key"), other);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    new VitalFiles(folders).repair();
    assertThat(file).hasContent(other);
    assertThat(folders.store()).isEmptyDirectory();
  }

  @Test
  void aDamagedPauseKeepsItsEnd() throws Exception {
    Pauses pauses = new Pauses(root);
    Pause pause = new Pause(Optional.of(Instant.parse("2999-01-01T00:00:00Z")), "new pump");
    pauses.begin(Optional.empty(), pause);
    Files.write(root.resolve("STOP"), new byte[40]);
    new VitalFiles(folders).repair();
    assertThat(pauses.nodePause()).contains(pause);

    Files.delete(root.resolve("STOP"));
    new VitalFiles(folders).repair();
    assertThat(root).isDirectoryNotContaining("glob:**STOP");
  }

  @Test
  void storedSettingsThatAreCutAtAnyLineKeepTheirLinks() throws Exception {
    StoredSettings stored = StoredSettings.NONE.withOnlyLinks(List.of("mqtt://old", "mqtt://new"));
    stored.write(folders);
    List<String> lines = Files.readAllLines(folders.storedSettings());
    for (int kept = 0; kept < lines.size(); kept++) {
      Files.write(folders.storedSettings(), lines.subList(0, kept));
      new VitalFiles(folders).repair();
      assertThat(StoredSettings.read(folders)).isEqualTo(stored);
    }
  }

  @Test
  void aLinkThatWasDeletedByHandStaysDeleted() throws Exception {
    StoredSettings.NONE.withOnlyLinks(List.of("mqtt://new", "mqtt://old")).write(folders);
    Path file = folders.storedSettings();
    Files.writeString(file, Files.readString(file).replaceAll(".*mqtt://old.*\n", ""));
    new VitalFiles(folders).repair();
    assertThat(StoredSettings.read(folders).links()).containsExactly("mqtt://new");
    assertThat(folders.store()).isEmptyDirectory();
  }
}
