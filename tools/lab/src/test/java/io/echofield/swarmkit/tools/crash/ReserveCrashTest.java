package io.echofield.swarmkit.tools.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.ForwardingDisk;
import io.echofield.swarmkit.store.mapdb.disk.NoSpaceException;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The store's reserve on a disk that another program keeps full, and that loses its power. */
class ReserveCrashTest {
  private static final int RESERVE_BYTES = 1 << 20;
  private static final StoreSettings OFFLINE = new StoreSettings("test", 1 << 20, 1, 1);
  private static final StoreSettings AGENT = OFFLINE.withReserve(RESERVE_BYTES);
  private static final List<Write> START = List.of(new Write.Counter(Write.Counter.Name.NONCE, 1));

  @TempDir private Path folder;
  private boolean full;
  private long acknowledged;

  static LongStream seeds() {
    return Sizes.seeds("reserve-crash.seeds", 2, 20);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Campaign
  @Needs.Time
  @Gate
  void aPowerCutAtAnyMomentLosesNeitherABatchNorTheReserve(long seed) throws Exception {
    Path root = Files.createDirectory(folder.resolve("disk"));
    SeededBatches load = new SeededBatches(seed);
    SplittableRandom random = new SplittableRandom(seed);
    try (MapDbStore store = store(root, AGENT, Disk.real())) {
      store.open();
    }
    PowerDisk disk =
        new PowerDisk(
            root,
            folder.resolve("trash"),
            (power, operation) -> {
              Path image = folder.resolve("image");
              power.materialize(image, new UnsyncedDataLoss(random.nextLong()));
              assertStartsWhenFull(image, load);
              FolderRemoval.remove(image);
            });
    for (boolean isFull : List.of(true, true, false, true)) {
      full = isFull;
      try (MapDbStore store = store(root, AGENT, disk)) {
        store.open();
        for (int i = 0; i < 3; i++) {
          store.commit(load.batch(acknowledged + 1));
          acknowledged++;
          store.charge(ReserveShare.ORDERS);
        }
        assertThat(store.reserveState().isPresent()).isEqualTo(isFull);
      }
    }
  }

  private void assertStartsWhenFull(Path image, SeededBatches load) {
    boolean before = full;
    full = true;
    try (MapDbStore store = store(image, AGENT, Disk.real())) {
      Inspection.of(store, image, load, acknowledged, acknowledged + 1).requireNoLoss(image);
      store.open();
      store.commit(START);
    } catch (InvariantViolation | StoreException e) {
      throw new AssertionError(e);
    }
    full = before;
  }

  @Test
  @SuppressWarnings("try") // The two stores take turns.
  void sharesSurviveStartsAndCommandsAndAreRefilled() throws Exception {
    SeededBatches load = new SeededBatches(1);
    try (MapDbStore agent = store(folder, AGENT, Disk.real());
        MapDbStore command = store(folder, OFFLINE, Disk.real())) {
      agent.open();
      assertThat(agent.sizeBytes()).isLessThan(1_000);
      full = true;
      agent.commit(START);
      while (shares(agent).contains(ReserveShare.PEERS)) {
        agent.commit(load.batch(++acknowledged));
        agent.charge(ReserveShare.PEERS);
      }
      agent.close();
      command.open();
      assertThatThrownBy(() -> command.commit(START)).hasMessageContaining("no space left");
      command.close();
      agent.open();
      assertThat(shares(agent))
          .containsExactly(ReserveShare.REPAIRS, ReserveShare.ORDERS, ReserveShare.RECORDS);
      full = false;
      agent.refillReserve();
      assertThat(agent.reserveState()).isEmpty();
      full = true;
      agent.commit(START);
      assertThat(shares(agent)).containsExactly(ReserveShare.values());
    }
  }

  private static List<ReserveShare> shares(MapDbStore store) {
    return store.reserveState().flatMap(ReadOnly::shares).orElseThrow();
  }

  private MapDbStore store(Path root, StoreSettings settings, Disk disk) {
    return new MapDbStore(
        root.resolve("node"),
        TestStore.CODEC,
        settings,
        new FillingDisk(disk),
        Runnable::run,
        // The random batches have floors, which a node does not write on a full disk.
        write -> 0);
  }

  /** While it is full, no file can be created or grow, whatever has been freed. */
  private final class FillingDisk extends ForwardingDisk {
    FillingDisk(Disk disk) {
      super(disk);
    }

    @Override
    public long freeBytes(Path path) {
      return full ? 0 : 10L * RESERVE_BYTES;
    }

    @Override
    public DiskFile openToWrite(Path file) throws IOException {
      refuseIf(!exists(file));
      return new ForwardingFile(super.openToWrite(file)) {
        @Override
        public void write(long at, byte[] from, int offset, int bytes) throws IOException {
          refuseIf(at + bytes > length());
          super.write(at, from, offset, bytes);
        }
      };
    }

    private void refuseIf(boolean needsSpace) throws NoSpaceException {
      if (full && needsSpace) {
        throw new NoSpaceException("No space left on device", null);
      }
    }
  }
}
