package io.echofield.swarmkit.store.mapdb.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.TestFolders;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.testkit.NodeStoreContract;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Folders that must not be opened, and the messages about them. */
final class MapDbStoreFolderTest {
  @TempDir private Path root;

  @Test
  void aSecondOpenFailsAndNamesTheHolderOfTheFolder() throws Exception {
    Path folder = root.resolve("data");
    try (MapDbStore first = store(folder, "alpha")) {
      first.open();
      Path sameFolder = Files.createSymbolicLink(root.resolve("link"), folder);
      for (Path path : new Path[] {folder, sameFolder}) {
        MapDbStore second = store(path, "beta");
        assertRefused(
            second,
            StoreException.Reason.HELD,
            "is in use by pid " + ProcessHandle.current().pid() + ", node alpha");
        second.close();
      }
      assertRefused(store(folder, "gamma"), StoreException.Reason.HELD, "node alpha");
    }
    try (MapDbStore second = store(folder, "beta")) {
      NodeStoreContract.assertSame(second.open(), NodeStoreContract.NOTHING);
    }
  }

  @Test
  void aFolderThatCannotBeMadeOrWrittenIsRefused() throws Exception {
    Path file = Files.createFile(root.resolve("file"));
    assertRefused(
        store(file, "alpha"), StoreException.Reason.NOT_WRITABLE, "cannot be created or written");
    assertRefused(
        store(file.resolve("below"), "alpha"),
        StoreException.Reason.NOT_WRITABLE,
        "cannot be created or written");
  }

  @Test
  void aNewerFormatIsRefusedAndNotTouched() throws Exception {
    Path folder = root.resolve("data");
    try (MapDbStore store = store(folder, "alpha")) {
      store.open();
    }
    String newer = FormatFile.text(FormatFile.NEWEST_VERSION + 1);
    Files.writeString(folder.resolve("format"), newer);
    List<Path> before = TestFolders.files(folder);
    assertRefused(store(folder, "alpha"), StoreException.Reason.TOO_NEW, "has format 5");
    assertThat(folder.resolve("format")).hasContent(newer);
    assertThat(TestFolders.files(folder)).isEqualTo(before);
    Files.writeString(folder.resolve("format"), "echofield-store 1\n");
    assertRefused(store(folder, "alpha"), StoreException.Reason.DAMAGED, "development versions");
    Files.writeString(folder.resolve("format"), "echofield-store 5\nche");
    assertRefused(store(folder, "alpha"), StoreException.Reason.DAMAGED, "no format version");
  }

  @Test
  void aWriteThatOlderProgramsCannotReadRaisesTheFormatFirst() throws Exception {
    Path folder = root.resolve("data");
    Write known = new Write.Counter(Write.Counter.Name.SESSION, 1);
    // Stands for the next kind of write: this program is the older one.
    Write next = new Write.Counter(Write.Counter.Name.EPOCH, 1);
    StoreSettings settings = StoreSettings.of("alpha");
    try (MapDbStore newer =
        new MapDbStore(
            folder,
            NodeStoreContract.CODEC,
            settings,
            Disk.real(),
            Runnable::run,
            write ->
                write.equals(next) ? FormatFile.NEWEST_VERSION + 1 : FormatFile.FIRST_VERSION)) {
      newer.open();
      newer.commit(List.of(known));
      assertThat(folder.resolve("format")).hasContent(FormatFile.text(FormatFile.FIRST_VERSION));
      newer.commit(List.of(known, next));
    }
    assertRefused(store(folder, "alpha"), StoreException.Reason.TOO_NEW, "use a newer release");
  }

  @Test
  void usingAStoreThatIsNotOpenIsAnError() throws Exception {
    MapDbStore store = store(root.resolve("data"), "alpha");
    assertThatThrownBy(() -> store.commit(List.of())).isInstanceOf(IllegalStateException.class);
    store.open();
    assertThatThrownBy(store::open).isInstanceOf(IllegalStateException.class);
    store.close();
    assertThatThrownBy(() -> store.reader().arrivals(0, 1))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void aFolderAtRestIsSmall() throws Exception {
    Path folder = root.resolve("data");
    try (MapDbStore store = store(folder, "alpha")) {
      store.open();
      assertThat(store.sizeBytes()).isLessThan(2 << 20);
    }
    assertThat(new StoreFolder(folder, Disk.real()).sizeBytes()).isLessThan(1_000);
    assertThat(Disk.real().list(folder, StoreFolder.TEMPORARY_SUFFIX)).isEmpty();
  }

  private static MapDbStore store(Path folder, String holder) {
    return new MapDbStore(folder, NodeStoreContract.CODEC, StoreSettings.of(holder));
  }

  private static void assertRefused(
      MapDbStore store, StoreException.Reason reason, String message) {
    assertThatThrownBy(store::open)
        .isInstanceOfSatisfying(StoreException.class, e -> assertThat(e.reason()).isEqualTo(reason))
        .hasMessageContaining(message)
        .hasMessageNotContaining("\n");
  }
}
