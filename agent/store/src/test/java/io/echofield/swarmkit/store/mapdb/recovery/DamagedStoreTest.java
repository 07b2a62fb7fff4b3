package io.echofield.swarmkit.store.mapdb.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.CoreLikeWrites;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.CountingDisk;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.TestFolders;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.ForwardingDisk;
import io.echofield.swarmkit.store.mapdb.disk.NoSpaceException;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.store.mapdb.verify.StoreCheck;
import io.echofield.swarmkit.store.mapdb.verify.StoreView;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testkit.NodeStoreContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder of a killed store is damaged in one place, and the next open repairs it. */
@Needs.Time
final class DamagedStoreTest {
  private static final StoreSettings SMALL = new StoreSettings("test", 16_384, 4_096, 1);
  private static final int SECTOR_BYTES = 512;

  private enum Harm {
    ZEROS,
    CUT,
    JUNK,
    READ_ERROR
  }

  private final List<Entry> written = new ArrayList<>();
  @TempDir private Path root;

  @Seeded(count = 2)
  void noDamageToAnyFileStopsTheStoreOrLosesEntriesInSilence(long seed) throws Exception {
    Path killed = fill(seed);
    SplittableRandom random = new SplittableRandom(seed);
    for (Path original : TestFolders.files(killed)) {
      for (Harm harm : Harm.values()) {
        int end = endOfData(original);
        int[] places = {0, random.nextInt(end), end - 1};
        for (int at :
            original.toString().endsWith(".log") ? places : new int[] {places[random.nextInt(3)]}) {
          Path folder = TestFolders.copy(killed, root.resolve("damaged"));
          Path file = folder.resolve(killed.relativize(original));
          var _ = assertRepairs(folder, damage(file, harm, at), file + " " + harm + " " + at);
          FolderRemoval.remove(folder);
        }
      }
    }
  }

  @Test
  void aRepairThatIsInterruptedAtAnyStepIsCompleted() throws Exception {
    Path killed = fill(1);
    damageJournal(killed);
    int salvaged = assertRepairs(TestFolders.copy(killed, root.resolve("whole")), Disk.real(), "");
    CountingDisk disk = new CountingDisk();
    boolean opened = false;
    for (int steps = 0; !opened; steps++) {
      Path folder = TestFolders.copy(killed, root.resolve("damaged"));
      disk.failAfter(steps);
      try (MapDbStore store = store(folder, disk)) {
        store.open();
        opened = true;
      } catch (StoreException e) {
        assertThat(e.reason()).isEqualTo(StoreException.Reason.IO);
      }
      assertThat(assertRepairs(folder, Disk.real(), "step " + steps)).isEqualTo(salvaged);
      FolderRemoval.remove(folder);
    }
  }

  @Test
  @Gate
  void aRepairOnAFullDiskNeedsNoNewFileAndEndsWhenThereIsRoom() throws Exception {
    Path folder = fill(2);
    damageJournal(folder);
    AtomicBoolean full = new AtomicBoolean(true);
    Disk disk =
        new ForwardingDisk(Disk.real()) {
          @Override
          public DiskFile openToWrite(Path file) throws IOException {
            if (full.get() && !exists(file)) {
              throw new NoSpaceException("No space left", new IOException());
            }
            return super.openToWrite(file);
          }
        };
    for (long session = 0; session < 2; session++) {
      try (MapDbStore store = store(folder, disk)) {
        assertThat(store.open().counter(Write.Counter.Name.SESSION)).isEqualTo(session);
        assertThat(store.damageMarker()).isPresent();
        full.set(session == 0);
        store.commit(List.of(new Write.Counter(Write.Counter.Name.SESSION, session + 1)));
      }
    }
    assertClean(folder, "");
    assertThat(folder.resolve("damaged")).exists();
  }

  @Test
  @Gate
  void theNewestDamagedFilesAreKeptUnchanged() throws Exception {
    Path folder = fill(3);
    for (int i = 0; i < 9; i++) {
      Files.createFile(folder.resolve("journal/" + i + ".log.corrupt-20200101T000000Z"));
    }
    damageJournal(folder);
    byte[] damaged = Files.readAllBytes(segment(folder));
    assertThat(assertRepairs(folder, Disk.real(), ""))
        .isBetween(written.size() - 4, written.size() - 1);
    assertThat(Disk.real().list(folder.resolve("journal"), "Z"))
        .hasSize(Quarantine.FILES_MAX)
        .anySatisfy(file -> assertThat(file).hasBinaryContent(damaged));
  }

  @Test
  void damagedHeadsAreReportedOnceBecauseTheyCanHideALoss() throws Exception {
    Path folder = fill(7);
    try (MapDbStore store = store(folder, damage(folder.resolve("heads"), Harm.ZEROS, 0))) {
      store.open();
      store.commit(List.of(new Write.Counter(Write.Counter.Name.SESSION, 1)));
      Files.delete(store.damageMarker().orElseThrow());
    }
    try (MapDbStore store = store(folder, Disk.real())) {
      store.open();
      assertThat(store.damageMarker()).isEmpty();
    }
  }

  @Test
  void junkInUnusedSpaceIsNoLoss() throws Exception {
    Path folder = fill(4);
    Path segment = segment(folder);
    try (MapDbStore store =
        store(folder, damage(segment, Harm.JUNK, endOfData(segment) + 2 * SECTOR_BYTES))) {
      assertThat(store.open().counter(Write.Counter.Name.OWN_SEQ)).isEqualTo(written.size());
      assertThat(store.damageMarker()).isEmpty();
    }
  }

  @Test
  @SuppressWarnings("try") // The driver closes and reopens one store.
  void aRunningStoreRetriesAReadBeforeItGivesUpTheData() throws Exception {
    Path folder = fill(5);
    BadSectorDisk disk = new BadSectorDisk(segment(folder), Integer.MAX_VALUE);
    try (MapDbStore store = store(folder, disk)) {
      store.open();
      store.close();
      disk.badByte = 100;
      for (int i = 0; i < 6; i++) {
        assertThatThrownBy(store::open).hasMessageContaining("Input/output error");
      }
      assertThat(store.open().headsAtLoss()).isPresent();
    }
  }

  @Test
  void aMergeDoesNotSealDamage() throws Exception {
    Path folder = fill(6);
    try (MapDbStore store = store(folder, Disk.real())) {
      store.open();
      Path run = TestFolders.last(folder.resolve("runs"), ".db");
      TestFolders.flip(run, Files.size(run) - 1, 0);
      assertThatThrownBy(store::compact).hasMessageContaining(run + " is damaged");
    }
  }

  /** Returns the number of entries after the repair. */
  private int assertRepairs(Path folder, Disk disk, String what) throws Exception {
    try (MapDbStore store = store(folder, disk)) {
      Restored restored = store.open();
      List<Entry> found =
          store.reader().arrivals(0, Integer.MAX_VALUE).stream().map(StoredEntry::entry).toList();
      assertThat(found).as(what).isSubsetOf(written);
      if (found.size() < written.size()) {
        assertThat(restored.counters()).as(what).containsEntry(Write.Counter.Name.EPOCH, 0L);
        assertThat(restored.headsAtLoss().orElseThrow())
            .as(what)
            .containsEntry(written.get(0).log(), (long) written.size());
        assertThat(store.damageMarker()).as(what).isPresent();
      }
      assertClean(folder, what);
      return found.size();
    }
  }

  private static void assertClean(Path folder, String what) throws StoreException {
    try (StoreView view = StoreView.open(folder, NodeStoreContract.CODEC, Progress.NONE)) {
      assertThat(
              StoreCheck.check(view, NodeStoreContract.HASH, new Ed25519Verifier(), Progress.NONE)
                  .faults())
          .as(what)
          .isEmpty();
    }
  }

  /** Returns a folder with three runs, of which the journal no longer has the first. */
  private Path fill(long seed) throws Exception {
    Path folder = root.resolve("running");
    CoreLikeWrites source = new CoreLikeWrites(seed, NodeStoreContract.CODEC);
    try (MapDbStore store = store(folder, Disk.real())) {
      store.open();
      for (int left = 20;
          left > 0;
          left -= Disk.real().list(folder.resolve("runs"), ".db").size() / 3) {
        CoreLikeWrites.Turn turn = source.next();
        store.commit(turn.writes());
        written.add(turn.stored().entry());
      }
      return TestFolders.copy(folder, root.resolve("killed"));
    }
  }

  private static MapDbStore store(Path folder, Disk disk) {
    return new MapDbStore(folder, NodeStoreContract.CODEC, SMALL, disk, Runnable::run);
  }

  private static Path segment(Path folder) throws IOException {
    return TestFolders.last(folder.resolve("journal"), ".log");
  }

  private static void damageJournal(Path folder) throws IOException {
    var _ = damage(segment(folder), Harm.JUNK, endOfData(segment(folder)) / 2);
  }

  private static int endOfData(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    int end = content.length;
    while (end > 1 && content[end - 1] == 0) {
      end--;
    }
    return end;
  }

  /** Returns the disk with the damaged file. */
  private static Disk damage(Path file, Harm harm, int at) throws IOException {
    if (harm == Harm.READ_ERROR) {
      return new BadSectorDisk(file, at);
    }
    byte[] sector = new byte[SECTOR_BYTES];
    if (harm == Harm.JUNK) {
      new SplittableRandom(at).nextBytes(sector);
    }
    try (DiskFile open = Disk.real().openToWrite(file)) {
      if (harm == Harm.CUT) {
        open.setLength(at);
      } else {
        open.write(at - at % SECTOR_BYTES, sector, 0, SECTOR_BYTES);
      }
    }
    return Disk.real();
  }

  /** Fails to read one place of a file, until that file is replaced. */
  private static final class BadSectorDisk extends ForwardingDisk {
    private Path badFile;
    private int badByte;

    BadSectorDisk(Path badFile, int badByte) {
      super(Disk.real());
      this.badFile = badFile;
      this.badByte = badByte;
    }

    private void check(Path file, long position, long bytes) throws IOException {
      if (file.equals(badFile) && position <= badByte && badByte < position + bytes) {
        throw new IOException("Input/output error");
      }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
      super.rename(from, to);
      badByte = to.equals(badFile) ? Integer.MAX_VALUE : badByte;
      badFile = from.equals(badFile) ? to : badFile;
    }

    @Override
    public byte[] read(Path file) throws IOException {
      check(file, 0, size(file));
      return super.read(file);
    }

    @Override
    public DiskFile openToRead(Path file) throws IOException {
      return checked(file, super.openToRead(file));
    }

    @Override
    public DiskFile openToWrite(Path file) throws IOException {
      return checked(file, super.openToWrite(file));
    }

    private DiskFile checked(Path path, DiskFile file) {
      return new DiskFile() {
        @Override
        public void read(long position, byte[] to, int offset, int bytes) throws IOException {
          check(path, position, bytes);
          file.read(position, to, offset, bytes);
        }

        @Override
        public void write(long position, byte[] from, int offset, int bytes) throws IOException {
          file.write(position, from, offset, bytes);
        }

        @Override
        public long length() throws IOException {
          return file.length();
        }

        @Override
        public void setLength(long bytes) throws IOException {
          file.setLength(bytes);
        }

        @Override
        public void force() throws IOException {
          file.force();
        }

        @Override
        public void close() throws IOException {
          file.close();
        }
      };
    }
  }
}
