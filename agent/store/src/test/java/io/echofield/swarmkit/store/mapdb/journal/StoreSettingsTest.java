package io.echofield.swarmkit.store.mapdb.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store's buffers follow the size of the heap. */
class StoreSettingsTest {
  @ParameterizedTest
  @CsvSource({"16, 512", "48, 768", "128, 2048", "256, 4096", "4096, 4096"})
  void aSmallHeapGetsSmallSegments(long heapMebibytes, int segmentKibibytes) {
    assertThat(StoreSettings.of("test", heapMebibytes << 20).segmentBytes())
        .isEqualTo(segmentKibibytes << 10);
  }
}
