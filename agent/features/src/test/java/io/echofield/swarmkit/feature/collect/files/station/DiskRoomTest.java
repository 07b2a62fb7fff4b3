package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.mount.FileSystemStatus;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskRoomTest {
  private static final long MB = 1_000_000;

  @ParameterizedTest(name = "{0} MB with {1} for root and files of {2} keep {3} free")
  @CsvSource({
    "20, 0, 2, 6",
    "20, 0, 15, 10",
    "8000, 0, 5, 1365",
    "100000, 0, 0, 12000",
    "250000, 220000, 0, 3600"
  })
  void roomIsMadeNoEarlierThanNeeded(long total, long root, long file, long free) {
    assertThat(DiskRoom.lacksBytes(total * MB, (root + free) * MB, free * MB, file * MB)).isFalse();
    assertThat(DiskRoom.lacksBytes(total * MB, (root + free) * MB - 1, free * MB - 1, file * MB))
        .isTrue();
  }

  @Test
  void aDiskWithoutLimitsIsNeverFull() {
    assertThat(DiskRoom.lacksBytes(0, 0, 0, MB)).isFalse();
    assertThat(new DiskRoom(Optional::empty).isFull(0, 0, 0, MB, 0)).isFalse();
    assertThat(new DiskRoom(() -> Optional.of(new FileSystemStatus(0, 0, ""))).lacksInodes(0))
        .isFalse();
  }

  @Test
  void inodesAreCountedOnlyBeforeAndAfterTheDeletions() {
    AtomicLong free = new AtomicLong(500);
    AtomicLong counts = new AtomicLong();
    DiskRoom room =
        new DiskRoom(() -> {
          counts.incrementAndGet();
          return Optional.of(new FileSystemStatus(10_000, free.get(), ""));
        });
    while (room.lacksInodes(0)) {
      free.incrementAndGet();
    }

    assertThat(room.lacksInodes(1_000)).isFalse();
    assertThat(free).hasValue(1_300);
    assertThat(counts).hasValue(2);
  }

  @ParameterizedTest(name = "1,000 MB with files of {0} are full below {1}")
  @CsvSource({"0, 30", "2, 30", "50, 50", "400, 100"})
  void aFullDiskStaysFullUntilAMarginIsFree(long file, long limit) {
    DiskRoom room = new DiskRoom(Optional::empty);
    LongPredicate isFull = free -> room.isFull(1_000 * MB, free * MB, free * MB, file * MB, 0);

    assertThat(isFull.test(limit)).isFalse();
    assertThat(isFull.test(limit - 1)).isTrue();
    assertThat(isFull.test(limit + 19)).isTrue();
    assertThat(isFull.test(limit + 20)).isFalse();
  }

  @Test
  void aDiskWithoutInodesIsFull() {
    DiskRoom room = new DiskRoom(() -> Optional.of(new FileSystemStatus(10_000, 299, "")));

    assertThat(room.isFull(1_000 * MB, 900 * MB, 900 * MB, 0, 0)).isTrue();
  }
}
