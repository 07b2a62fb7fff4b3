package io.echofield.swarmkit.feature.history;

import static io.echofield.swarmkit.fixtures.PastDays.DAY;
import static io.echofield.swarmkit.fixtures.PastDays.HOUR;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.clock.SimulatedClocks;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.carry.CarriedHealth;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CarriedSlicesTest {
  private static final long NOW = Instant.parse("2026-11-20T12:00:00Z").toEpochMilli();

  @TempDir private Path folder;
  private final SimulatedClocks clocks = new SimulatedClocks();
  private HealthHistory history;
  private HistoryCopy copy;

  @BeforeEach
  void open() {
    history = new HealthHistory(folder.resolve("own"), clocks);
    copy = new HistoryCopy(folder.resolve("others"), new Author(Bytes.ofHex("0000000000aa")), this);
  }

  @AfterEach
  void close() {
    history.close();
  }

  @Test
  @Shows("N-13")
  void aLateDriveTakesNothingFromANewerHistory() throws IOException {
    boot(NOW - 2 * DAY);
    measure(30);
    CarriedHealth early = pack();
    measure(18);

    CarriedSlices.store(pack(), 0, copy, NOW);
    CarriedSlices.store(early, 0, copy, NOW);

    assertThat(times()).hasSize(48).startsWith(NOW - 2 * DAY).endsWith(NOW - HOUR);
    assertThat(
            copy.missing(
                Resolution.TEN_MINUTES, new Window(NOW - HistoryExchange.RETENTION_MILLIS, NOW)))
        .isEmpty();
  }

  @Test
  void aCycleThatOnlyTheHourHasDoesNotHideItsSummaries() throws IOException {
    for (long mono = 0; mono <= 20 * 60_000; mono += 60_000) {
      history.add(NOW - HOUR + mono, mono, Findings.of(List.of()));
    }

    CarriedSlices.store(
        CarriedSlices.pack(history, NOW - HOUR + 20 * 60_000).build(), 0, copy, NOW);

    assertThat(times()).containsExactly(NOW - HOUR, NOW - HOUR + 10 * 60_000);
  }

  @Test
  @Shows("P-10")
  void theNewestVisitGivesTheScalesAndIllegalOnesAreLeftOut() throws IOException {
    ReadingScale.Limit low = new ReadingScale.Limit(HealthState.CRITICAL, true, -2_500);
    ReadingScale tank = new ReadingScale("tank", true, Optional.of("cm"), List.of(low));
    ReadingScale illegal = new ReadingScale("=1+1", true, Optional.empty(), List.of());
    boot(NOW - DAY);
    CarriedHealth early = packWith(new ReadingScale("tank", true, Optional.empty(), List.of()));
    measure(1);

    CarriedSlices.store(packWith(illegal, tank), 0, copy, NOW);
    CarriedSlices.store(early, 0, copy, NOW);

    assertThat(copy.scales()).containsExactly(tank);
  }

  @ParameterizedTest(name = "{0} hours")
  @ValueSource(longs = {-490_000, -72, 5})
  @Shows("N-13")
  void onlyTheBootWithTheWrongClockIsShifted(long hoursAhead) throws IOException {
    boot(NOW - 5 * DAY);
    measure(1);
    CarriedSlices.store(pack(), 0, copy, NOW);
    boot(NOW - 2 * HOUR + hoursAhead * HOUR);
    measure(2);

    CarriedSlices.store(pack(), -hoursAhead * HOUR, copy, NOW);

    assertThat(times()).containsExactly(NOW - 5 * DAY, NOW - 2 * HOUR, NOW - HOUR);
  }

  private void boot(long wallMillis) {
    history.close();
    clocks.reboot();
    clocks.step(wallMillis - clocks.wallMillis());
    history = new HealthHistory(folder.resolve("own"), clocks);
  }

  private void measure(int hours) throws IOException {
    for (int hour = 0; hour < hours; hour++) {
      history.add(clocks.wallMillis(), clocks.monoMillis(), Findings.of(List.of()));
      assertThat(history.read(() -> true)).isTrue();
      clocks.run(HOUR);
    }
  }

  private CarriedHealth pack() throws IOException {
    return CarriedSlices.pack(history, clocks.wallMillis()).build();
  }

  private CarriedHealth packWith(ReadingScale... scales) throws IOException {
    return pack().toBuilder()
        .setScales(ProtoBytes.proto(ReadingScale.encode(List.of(scales))))
        .build();
  }

  private List<Long> times() throws IOException {
    List<Long> times = new ArrayList<>();
    copy.forEach(sample -> times.add(sample.fromMillis()));
    return times;
  }
}
