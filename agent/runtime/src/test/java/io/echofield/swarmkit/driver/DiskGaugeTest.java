package io.echofield.swarmkit.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store's share of its disk, with sparse files as runs. */
class DiskGaugeTest {
  private static final long MB = 1_000_000;

  @TempDir private Path store;

  private long free;
  private long nowMillis;

  @Test
  void theLimitLeavesAReserve() throws IOException {
    DiskGauge gauge = new DiskGauge(store, () -> free);
    file("runs/1.db", 200 * MB);
    file("journal/2.log", 100 * MB);

    assertThat(percent(gauge, 300 * MB + DiskGauge.RESERVE_BYTES)).isEqualTo(50);
    assertThat(percent(gauge, DiskGauge.RESERVE_BYTES + 1)).isEqualTo(99);
    assertThat(percent(gauge, DiskGauge.RESERVE_BYTES)).isEqualTo(100);
  }

  @Test
  void aMergeChangesNothing() throws IOException {
    DiskGauge gauge = new DiskGauge(store, () -> free);
    file("runs/1.db", 300 * MB);
    long before = percent(gauge, 320 * MB);

    file("runs/1-4.db.tmp", 300 * MB);

    assertThat(percent(gauge, 20 * MB)).isEqualTo(before);
  }

  @Test
  void aSmallStoreIsNotBlamedForAFullDisk() throws IOException {
    file("runs/1.db", DiskGauge.STORE_BYTES_MIN - 1);

    assertThat(percent(new DiskGauge(store, () -> free), 0)).isZero();
    assertThat(percent(new DiskGauge(store.resolve("missing")), 0)).isZero();
  }

  private long percent(DiskGauge gauge, long freeBytes) {
    free = freeBytes;
    nowMillis += DiskGauge.MEASURE_INTERVAL_MILLIS;
    return gauge.measure(nowMillis).percent();
  }

  private void file(String name, long bytes) throws IOException {
    Path path = store.resolve(name);
    Files.createDirectories(path.getParent());
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(bytes);
    }
  }
}
