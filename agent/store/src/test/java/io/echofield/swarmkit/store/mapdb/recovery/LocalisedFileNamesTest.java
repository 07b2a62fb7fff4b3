package io.echofield.swarmkit.store.mapdb.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.node.event.Write.Counter.Name;
import io.echofield.swarmkit.lab.CoreLikeWrites;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.CountingDisk;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.TestFolders;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.store.mapdb.verify.StoreCheck;
import io.echofield.swarmkit.store.mapdb.verify.StoreView;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testkit.NodeStoreContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Folders as a program leaves them that names its files with Arabic digits and finds none of them
 * at the next start.
 */
final class LocalisedFileNamesTest {
  /** Some 20 entries fill a segment, and each full segment becomes a run. */
  private static final StoreSettings SMALL = new StoreSettings("test", 8_192, 4_096, 1);

  @TempDir private Path root;
  @TempDir private Path hidden;
  private long seed;

  /** The state at the end of the last start. */
  private Restored left = NodeStoreContract.NOTHING;

  @ParameterizedTest(name = "entries of each start: {0}, {1}, {2}")
  @CsvSource({
    "3, 0, 0",
    "3, 4, 0",
    "3, 4, 5",
    "300, 2, 0",
    "300, 40, 3",
    "2, 300, 0",
    "90, 95, 99"
  })
  @Needs.Time
  void theFirstAndTheLastJournalAreInTheLedger(int first, int second, int third) throws Exception {
    List<EntryId> expected = new ArrayList<>(start(first));
    List<EntryId> last = List.of();
    for (int entries : new int[] {second, third}) {
      last = entries == 0 ? last : start(entries);
    }
    expected.addAll(last);
    show();

    assertThat(open(Disk.real())).containsAll(expected).doesNotHaveDuplicates();
    assertThat(number(Name.EPOCH)).as("a new epoch, or that of the last start").isIn(0L, seed);
    if (number(Name.EPOCH) != 0) {
      assertThat(number(Name.OWN_SEQ)).isEqualTo(left.counters().get(Name.OWN_SEQ));
      assertThat(number(Name.SESSION)).isEqualTo(seed);
    }
    assertThat(NumberedFile.list(folder())).noneMatch(NumberedFile::hasNonAsciiDigits);
    assertThat(open(Disk.real())).as("at the next start").containsAll(expected);
    StoreCheck.Report report;
    try (StoreView view = StoreView.open(folder().root(), NodeStoreContract.CODEC, Progress.NONE)) {
      report = StoreCheck.check(view, NodeStoreContract.HASH, new Ed25519Verifier(), Progress.NONE);
    }
    assertThat(report.faults()).isEmpty();
  }

  @ParameterizedTest(name = "{0} entries")
  @ValueSource(ints = {2, 90, 300})
  void aSingleJournalIsOnlyRenamed(int entries) throws Exception {
    start(entries);
    show();
    Restored recovered;
    try (MapDbStore store = store(Disk.real())) {
      recovered = store.open();
      assertThat(store.notices()).isEmpty();
    }
    NodeStoreContract.assertSame(recovered, left);
    assertThat(TestFolders.files(folder().root()).toString()).doesNotContain(".later", ".merged-");
  }

  @Test
  void aDamagedRunIsBuiltAgainFromTheJournal() throws Exception {
    List<EntryId> expected = start(30);
    show();
    Path run = TestFolders.only(folder().runs(), ".db");
    try (FileChannel file = FileChannel.open(run, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.allocate(4_096), 0);
    }
    assertThat(open(Disk.real())).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0} starts")
  @ValueSource(ints = {1, 2})
  void anInterruptedRecoveryIsContinued(int starts) throws Exception {
    List<EntryId> expected = new ArrayList<>(start(90));
    if (starts > 1) {
      expected.addAll(start(50));
    }
    show();
    int failures = 0;
    for (int operations = 0; ; operations += 3) {
      CountingDisk disk = new CountingDisk();
      disk.failAfter(operations);
      try {
        assertThat(open(disk)).containsAll(expected);
        break;
      } catch (StoreException e) {
        failures++;
      }
    }
    assertThat(failures).isGreaterThan(2);
    assertThat(open(Disk.real())).containsAll(expected).doesNotHaveDuplicates();
  }

  private StoreFolder folder() {
    return new StoreFolder(root.resolve("store"), Disk.real());
  }

  /** Writes entries as one start of such a program; returns them. */
  private List<EntryId> start(int entries) throws Exception {
    CoreLikeWrites source = new CoreLikeWrites(++seed, NodeStoreContract.CODEC);
    List<EntryId> written = new ArrayList<>();
    try (MapDbStore store = store(Disk.real())) {
      store.open();
      store.commit(
          Stream.of(Name.SESSION, Name.EPOCH, Name.NONCE, Name.NONCE_BEFORE)
              .<Write>map(name -> new Write.Counter(name, seed))
              .toList());
      for (int i = 0; i < entries; i++) {
        CoreLikeWrites.Turn turn = source.next();
        store.commit(turn.writes());
        written.add(turn.stored().entry().id());
      }
      left = store.restored();
    }
    hide();
    return written;
  }

  /** Moves the files away, each with its other name: the next start must not find them yet. */
  private void hide() throws IOException {
    for (NumberedFile file : NumberedFile.list(folder())) {
      Path part = hidden.resolve(StoreFolder.name(file.path().getParent()));
      Files.createDirectories(part);
      Path arabic = part.resolve(arabic(file.asciiName()));
      Files.move(file.path(), arabic, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Puts all files into the folder, as such a program leaves it after its last start. */
  private void show() throws IOException {
    for (NumberedFile file : NumberedFile.list(new StoreFolder(hidden, Disk.real()))) {
      Path part = folder().root().resolve(StoreFolder.name(file.path().getParent()));
      Files.move(file.path(), part.resolve(StoreFolder.name(file.path())));
    }
  }

  private static String arabic(String name) {
    StringBuilder arabic = new StringBuilder();
    name.chars().forEach(c -> arabic.append((char) (c >= '0' && c <= '9' ? c - '0' + 0x660 : c)));
    return arabic.toString();
  }

  private long number(Name name) throws StoreException {
    try (MapDbStore store = store(Disk.real())) {
      return store.open().counters().getOrDefault(name, 0L);
    }
  }

  private List<EntryId> open(Disk disk) throws StoreException {
    try (MapDbStore store = store(disk)) {
      store.open();
      return store.reader().arrivals(0, Integer.MAX_VALUE).stream()
          .map(stored -> stored.entry().id())
          .toList();
    }
  }

  private MapDbStore store(Disk disk) {
    return new MapDbStore(folder().root(), NodeStoreContract.CODEC, SMALL, disk, Runnable::run);
  }
}
