package io.echofield.swarmkit.feature.carry.parcel;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Carriers;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadRecordsTest {
  private static final Author BASE = new Author(Bytes.copyOf(new byte[Author.BYTES]));
  private static final Optional<String> VAN = Optional.of("van");

  @TempDir Path folder;
  private long now;

  private LoadRecords open(String file) {
    return new LoadRecords(folder.resolve(file), () -> ++now);
  }

  private static ShipmentKey key(int number) {
    return new ShipmentKey(BASE, BASE, "task/" + number);
  }

  @Test
  void aStopReplacesOnlyTheRecordsOfItsCarrierAndKeepsTheirTimes() {
    LoadRecords records = open("loaded");
    records.add(VAN, key(1));
    records.add(Optional.empty(), key(1));
    records.add(VAN, key(2));
    records.replace(VAN, Set.of(key(1)), Set.of(key(1)));
    assertThat(open("loaded").of(BASE, "task/1"))
        .containsExactly(
            new Carriers.Loaded(Optional.empty(), 2, false), new Carriers.Loaded(VAN, 1, true));
    assertThat(open("loaded").of(BASE, "task/2")).isEmpty();
  }

  @Test
  void newDataOfASourceIsNotDatedByAnEarlierVisit() {
    LoadRecords records = open("loaded");
    for (long visit : new long[] {100, 700}) {
      now = visit;
      records.add(VAN, key(1));
      records.replace(VAN, Set.of(key(1)), Set.of(key(1)));
    }

    assertThat(open("loaded").of(BASE, "task/1"))
        .containsExactly(new Carriers.Loaded(VAN, 701, true));
  }

  @Test
  void theCostOfAStopIsLinearInItsShipments() {
    var _ = allocatedBytes(1);
    long few = allocatedBytes(500);
    assertThat(allocatedBytes(2_000)).isLessThan(5 * few);
  }

  private long allocatedBytes(int shipments) {
    Set<ShipmentKey> keys =
        IntStream.range(0, shipments).mapToObj(LoadRecordsTest::key).collect(Collectors.toSet());
    LoadRecords records = open("loaded-" + shipments);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    keys.forEach(key -> records.add(VAN, key));
    records.replace(VAN, keys, keys);
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
