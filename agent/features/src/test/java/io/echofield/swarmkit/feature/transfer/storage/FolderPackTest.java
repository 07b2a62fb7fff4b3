package io.echofield.swarmkit.feature.transfer.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.transfer.model.PackedText;
import io.echofield.swarmkit.feature.transfer.model.TestNode;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderPackTest {
  @TempDir Path folder;
  private Path camera;
  private TestNode node;
  private Spool spool;
  private Transfer fetch;

  @BeforeEach
  void createFiles() throws IOException {
    camera = Files.createDirectories(folder.resolve("camera/day")).getParent();
    node = new TestNode(Files.createDirectory(camera.resolve("data")));
    spool = new Spool(node.dataDir());
    Files.setLastModifiedTime(
        Files.writeString(camera.resolve("old.jpg"), "old"), FileTime.fromMillis(1_000));
    Files.writeString(camera.resolve("day/new.jpg"), "new");
  }

  private FolderPack pack(Path path, String patterns, long bytesMax) throws IOException {
    Map<String, String> parameters = Map.of(Transfer.FOLDER, "" + path, Transfer.PACK, patterns);
    fetch =
        new Transfer(
            node.put(1, node.signer().author(), parameters, TaskStatus.RUNNING).task(),
            TransferKind.GET);
    AcceptedFolders accepted = new AcceptedFolders(List.of("" + camera), List.of(node.dataDir()));
    long size = spool.writePack(fetch, new FolderPacker(accepted, fetch), bytesMax);
    return FolderPack.read(fetch.task().id().toString(), size, spool.pack(fetch));
  }

  private static List<String> names(FolderPack pack) {
    return pack.files().stream().map(file -> AcceptedFolders.nameOf(file.path())).toList();
  }

  @Test
  @Shows("Y-31")
  void itHasOnlyWhatASingleFetchCouldRead() throws IOException {
    Files.writeString(camera.resolve(".hidden"), "secret");
    Files.writeString(node.dataDir().resolve("key"), "secret");
    Files.createSymbolicLink(
        camera.resolve("link"), Files.writeString(folder.resolve("outside"), "secret"));

    assertThat(names(pack(camera, "/", 100))).containsExactly("new.jpg", "old.jpg");
    assertThatIOException()
        .isThrownBy(() -> pack(folder, "/", 100))
        .withMessageContaining("not accepted");
  }

  @Test
  void aSmallPackHasAllListingsAndTheNewestFiles() throws IOException {
    FolderPack pack = pack(camera, "/", 5);

    assertThat(pack.listings()).hasSize(2);
    assertThat(names(pack)).containsExactly("new.jpg");
  }

  @Test
  void patternsChooseTheFiles() throws IOException {
    assertThat(names(pack(camera, "/*.jpg", 100))).containsExactly("old.jpg");
  }

  @Test
  void aRestartSendsTheSamePackAlthoughTheFolderHasChanged() throws IOException {
    FolderPack first = pack(camera, "/", 100);
    Files.writeString(camera.resolve("later.jpg"), "later");
    spool = new Spool(node.dataDir());

    assertThat(pack(camera, "/", 100)).isEqualTo(first);
  }

  @Test
  @Shows("Y-31")
  void aPlainListingIsNoPack() throws IOException {
    Bytes listing = PackedText.of("{\"entries\":[{\"name\":\"day\",\"type\":\"folder\"}]}");

    assertThatExceptionOfType(FolderPack.NoPackException.class)
        .isThrownBy(() -> FolderPack.read("1", listing.size(), Manifest.readable(listing)));
  }

  @Test
  void anIndexThatPointsOutsideIsRefused() throws IOException {
    List<FolderPack.Content> files = List.of(new FolderPack.Content("/a/b", 1, Long.MAX_VALUE, 0));
    Bytes pack =
        FolderPack.header("1")
            .concat(new FolderPack("/a", List.of(), List.of(), files, List.of()).trailer());

    assertThatIOException()
        .isThrownBy(() -> FolderPack.read("1", pack.size(), Manifest.readable(pack)));
  }
}
