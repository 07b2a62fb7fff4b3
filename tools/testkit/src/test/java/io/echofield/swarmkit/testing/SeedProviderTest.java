package io.echofield.swarmkit.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SeedProviderTest {
  /** An interface, so that JUnit does not run these. */
  interface Examples {
    @SeededTest(count = 8)
    void counted(long seed);

    @SeededTest({61, 7})
    void listed(long seed);

    @SeededTest(value = 7, count = 8)
    void both(long seed);
  }

  @Test
  void aShortRunHasTheFirstQuarterAndAtLeastOneSeed() throws Exception {
    assertThat(seeds("counted", false)).containsExactly(0L, 1L);
    assertThat(seeds("listed", false)).containsExactly(61L);
  }

  @Test
  void aWholeRunHasAllSeeds() throws Exception {
    assertThat(seeds("counted", true)).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L);
    assertThat(seeds("listed", true)).containsExactly(61L, 7L);
  }

  @Test
  void seedsTogetherWithACountAreRefused() {
    assertThatThrownBy(() -> seeds("both", true)).hasMessageContaining("either seeds or a count");
  }

  private static LongStream seeds(String example, boolean isWhole) throws NoSuchMethodException {
    SeededTest test = Examples.class.getMethod(example, long.class).getAnnotation(SeededTest.class);
    return SeedProvider.seeds(test, isWhole);
  }
}
