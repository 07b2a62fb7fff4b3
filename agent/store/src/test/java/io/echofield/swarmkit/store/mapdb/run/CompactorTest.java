package io.echofield.swarmkit.store.mapdb.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.store.mapdb.cell.CellKeys;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactorTest {
  @TempDir private Path folder;

  @Test
  void runsAreMergedOnlyIfTheHeapHasRoomForTheirBloomFilter() throws IOException {
    RunFiles files = new RunFiles(new StoreFolder(folder, Disk.real()));
    List<Run> runs = new ArrayList<>();
    try {
      for (int batch = 1; batch <= Tiers.WIDTH; batch++) {
        Memtable cells = new Memtable();
        cells.put(new byte[] {CellKeys.LIVE, (byte) batch}, new byte[] {1});
        RunBuilder.build(files, new BatchRange(batch, batch), cells);
        runs.add(Run.open(files, new BatchRange(batch, batch)));
      }
      long enough = (long) Tiers.WIDTH * Compactor.HEAP_BYTES_PER_KEY;

      assertThat(merged(files, runs, enough - 1)).isEmpty();
      assertThat(merged(files, runs, enough)).contains(new BatchRange(1, Tiers.WIDTH));
    } finally {
      runs.forEach(Run::close);
    }
  }

  private static Optional<BatchRange> merged(RunFiles files, List<Run> runs, long heapBytes) {
    List<String> notices = new ArrayList<>();
    Compactor compactor = new Compactor(files, Runnable::run, notices::add, heapBytes);
    compactor.mergeIfNeeded(runs, 1L << 30);
    assertThat(notices).isEmpty();
    return compactor.pollMergedRun();
  }
}
