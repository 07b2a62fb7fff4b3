package io.echofield.swarmkit.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Usage;
import org.junit.jupiter.api.Test;

/** The gauge sees live objects in time, and collects garbage only when that may matter. */
class HeapGaugeTest {
  private static final long MB = 1 << 20;

  /** With this heap, the limit is 100 MB. */
  private final HeapGauge gauge = new HeapGauge(141 * MB, this::used, this::buffers, this::collect);

  private long live = 10 * MB;
  private long buffers;
  private long garbage;
  private int collections;
  private long nowMillis;

  @Test
  void aSmallLedgerCausesNoCollection() {
    for (int i = 0; i < 1_000; i++) {
      assertThat(work(0)).isZero();
    }

    assertThat(collections).isZero();
  }

  @Test
  void garbageThatJavaLeavesInTheOldGenerationIsCollected() {
    for (int i = 0; i < 300; i++) {
      garbage += MB;
      assertThat(work(0)).isZero();
      assertThat(used()).isLessThan(45 * MB);
    }

    assertThat(collections).isLessThan(12);
  }

  @Test
  void garbageIsNotTakenForLiveObjects() {
    garbage = 110 * MB;

    assertThat(look()).isZero();
    assertThat(collections).isEqualTo(1);
  }

  @Test
  void theLimitIsNoticedWellWithinTheReserveWithFewCollections() {
    while (work(MB / 8) < Usage.FULL_PERCENT) {
      assertThat(live).isLessThan(107 * MB);
    }

    assertThat(live).isGreaterThanOrEqualTo(99 * MB);
    assertThat(collections).isLessThan(40);
  }

  @Test
  void aSteadyUsageIsMeasuredRarely() {
    live = 60 * MB;
    for (int second = 0; second < 86_400; second += 5) {
      nowMillis += 5_000;
      assertThat(work(0)).isEqualTo(60);
    }

    assertThat(collections).isLessThan(110);
  }

  @Test
  void freedHeapIsNoticedSoonAtTheLimit() {
    live = 101 * MB;
    for (int i = 0; i < 20; i++) {
      nowMillis += HeapGauge.GC_INTERVAL_MILLIS_MAX;
      assertThat(look()).isEqualTo(101);
    }
    live -= 40 * MB;
    garbage += 40 * MB;

    nowMillis += HeapGauge.AT_LIMIT_GC_INTERVAL_MILLIS_MAX;

    assertThat(look()).isEqualTo(61);
  }

  @Test
  void theBuffersOfTheStoreDoNotMoveTheReading() {
    live = 60 * MB;
    for (int step = 0; step < 64; step++) {
      garbage += buffers;
      buffers = step % 16 * MB;
      nowMillis += HeapGauge.GC_INTERVAL_MILLIS_MAX;
      assertThat(work(0)).isEqualTo(60);
    }
  }

  @Test
  void aSmallHeapHasRoomForAnEmptyNodeAndIsNamedAsItWasSet() {
    // What Java reports for -Xmx32m.
    HeapGauge small = new HeapGauge(32_899_072, this::used, this::buffers, this::collect);
    live = 21 * MB;
    assertThat(small.measure(0).detail())
        .isEqualTo("21 MB used; -Xmx32m allows 20 MB and a reserve");
    live = 8 * MB;
    assertThat(small.measure(1).percent()).isZero();
  }

  @Test
  void theSmallestHeapKeepsTenMegabytesInReserve() {
    live = 14 * MB;
    assertThat(
            new HeapGauge(24 * MB, this::used, this::buffers, this::collect).measure(0).percent())
        .isEqualTo(Usage.FULL_PERCENT);
  }

  /** Fills the young generation, of which so many bytes survive its collection. */
  private long work(long keptBytes) {
    garbage += 13 * MB;
    var _ = look();
    garbage = Math.max(0, garbage - 13 * MB);
    live += keptBytes;
    nowMillis += 10;
    return look();
  }

  private long look() {
    return gauge.measure(nowMillis).percent();
  }

  private long used() {
    return live + buffers + garbage;
  }

  private long buffers() {
    return buffers;
  }

  private void collect() {
    garbage = 0;
    collections++;
  }
}
