package io.echofield.swarmkit.testing;

import static io.echofield.swarmkit.testing.SeedProvider.seeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SeedProviderTest {
  private static final long[] NONE = {};
  private static final long[] TWO = {61, 7};

  @Test
  void aShortRunHasTheFirstQuarterAndAtLeastOneSeed() {
    assertThat(seeds(NONE, 8, false)).containsExactly(0L, 1L);
    assertThat(seeds(TWO, 0, false)).containsExactly(61L);
  }

  @Test
  void aWholeRunHasAllSeeds() {
    assertThat(seeds(NONE, 8, true)).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L);
    assertThat(seeds(TWO, 0, true)).containsExactly(61L, 7L);
  }

  @Test
  void aTestNeedsEitherSeedsOrACount() {
    assertThatThrownBy(() -> seeds(TWO, 8, true)).hasMessageContaining("either seeds or a count");
    assertThatThrownBy(() -> seeds(NONE, 0, true)).hasMessageContaining("either seeds or a count");
  }
}
