package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapShrinkerTest {
  private long liveMegabytes = 24;
  private long heapMegabytes = 24;
  private int collections;

  private final HeapShrinker shrinker = new HeapShrinker(() -> heapMegabytes << 20, this::collect);

  private void collect() {
    collections++;
    heapMegabytes = liveMegabytes;
  }

  private void growTo(long megabytes) {
    heapMegabytes = megabytes;
    shrinker.run();
  }

  @Test
  void garbageNeverAddsUp() {
    for (int i = 0; i < 100; i++) {
      growTo(heapMegabytes + 1);
      assertThat(heapMegabytes).isLessThan(liveMegabytes + 4);
    }
    assertThat(collections).isEqualTo(25);
  }

  @Test
  void aHeapFullOfMessagesIsCollectedOnce() {
    liveMegabytes = 120;
    growTo(120);
    growTo(120);
    growTo(130);

    assertThat(collections).isEqualTo(1);
  }

  @Test
  void growthCountsFromWhatAnotherCollectionLeft() {
    liveMegabytes = 120;
    growTo(120);
    liveMegabytes = 24;
    growTo(24);

    growTo(28);

    assertThat(heapMegabytes).isEqualTo(24);
  }
}
