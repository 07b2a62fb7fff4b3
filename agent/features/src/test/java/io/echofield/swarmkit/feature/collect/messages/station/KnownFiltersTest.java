package io.echofield.swarmkit.feature.collect.messages.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.io.SimulatedTree;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KnownFiltersTest {
  private static final List<String> FILTERS = List.of("sensors/#");

  private final SimulatedTree disk = new SimulatedTree(new SplittableRandom(1));
  private KnownFilters filters;

  @BeforeEach
  void subscribe() throws IOException {
    filters = new KnownFilters(disk, FILTERS);
    filters.setSubscribed(true, 0);
    filters.onDrained(0);
  }

  private List<String> knownAfterRestart() throws IOException {
    filters.finish();
    return new KnownFilters(disk, FILTERS).saved();
  }

  @Test
  void aNodeThatStopsBeforeTheRetainedMessagesArriveAsksAgain() throws IOException {
    filters.onSpooled(false);
    filters.onDrained(100);
    assertThat(knownAfterRestart()).isEmpty();
  }

  @Test
  void aFilterIsEndedAlthoughItWasUsedOnlyForAMoment() throws IOException {
    assertThat(new KnownFilters(disk, FILTERS).earlier()).isEmpty();
    assertThat(new KnownFilters(disk, List.of("other/#")).earlier()).isEqualTo(FILTERS);
    assertThat(new KnownFilters(disk, List.of()).earlier()).containsExactly("sensors/#", "other/#");
  }

  @Test
  void spooledRetainedMessagesAreNotRequestedAgain() throws IOException {
    filters.onSpooled(true);
    assertThat(knownAfterRestart()).isEqualTo(FILTERS);
  }

  @Test
  void onlyAnUnbrokenSubscriptionShowsThatNothingIsRetained() throws IOException {
    filters.setSubscribed(false, 1_000);
    filters.setSubscribed(true, 6_000);
    filters.onDrained(6_000);
    assertThat(knownAfterRestart()).isEmpty();

    filters.onDrained(11_000);
    assertThat(knownAfterRestart()).isEqualTo(FILTERS);
  }
}
