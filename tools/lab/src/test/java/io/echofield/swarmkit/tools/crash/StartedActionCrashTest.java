package io.echofield.swarmkit.tools.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.BlankSigner;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A power cut on a worn SD card also destroys the journal's record that an action has started. */
class StartedActionCrashTest {
  private static final LogId LOG = new LogId(new Author(Bytes.copyOf(new byte[Author.BYTES])), 1);

  @Test
  @Needs.Time
  @Gate
  void theStoreKnowsThatItLacksThatRecord(@TempDir Path folder) throws Exception {
    Path root = Files.createDirectory(folder.resolve("disk"));
    PowerDisk disk = new PowerDisk(root, folder.resolve("trash"), (power, operation) -> {});
    try (MapDbStore running = store(root, disk)) {
      running.open();
      running.commit(start());
      for (long seed = 0; seed < 10; seed++) {
        Path image = folder.resolve("image-" + seed);
        disk.materialize(image, new UnsyncedDataLoss(seed));
        Path segment = Disk.real().list(image.resolve("node/journal"), ".log").get(0);
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 64));
        try (MapDbStore repaired = store(image, Disk.real())) {
          assertThat(repaired.open().headsAtLoss())
              .as("seed " + seed)
              .contains(new TreeMap<>(Map.of(LOG, 1L)));
        }
      }
    }
  }

  private static List<Write> start() {
    Draft draft =
        new Draft(
            LOG,
            1,
            0,
            TaskKey.of(1).bytes(),
            new HybridTime(1),
            new Body.Life(0, 1, Phase.RUNNING, ""));
    Entry entry = TestStore.CODEC.compose(draft, new BlankSigner(LOG.author()));
    return List.of(
        new Write.Append(new StoredEntry(entry, 1, false)),
        new Write.Counter(Write.Counter.Name.OWN_SEQ, 1));
  }

  private static MapDbStore store(Path root, Disk disk) {
    return new MapDbStore(
        root.resolve("node"),
        TestStore.CODEC,
        new StoreSettings("test", 1 << 20, 1, 1),
        disk,
        Runnable::run);
  }
}
