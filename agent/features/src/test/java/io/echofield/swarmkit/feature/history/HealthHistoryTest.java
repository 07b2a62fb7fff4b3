package io.echofield.swarmkit.feature.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.CollectReading;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Sizes;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HealthHistoryTest {
  private static final long START = Instant.parse("2026-11-02T00:00:00Z").toEpochMilli();
  private static final long CYCLE = 30_000;
  private static final long DAY = 86_400_000;
  private static final long GAP = 180_000;

  @TempDir private Path folder;
  private final Random random = new Random(7);
  private long wall = START;
  private long mono;
  private int fed;

  @Test
  @Shortened
  @Needs.Time
  @Gate
  void theHistoryStaysSmallAndCoversItsFirstHourToItsLastCycle() throws IOException {
    HealthHistory history = new HealthHistory(folder);
    long cycles = Sizes.shortened(4, 20) * DAY / CYCLE;
    for (long i = 0; i < cycles; i++) {
      feed(history, usual());
    }
    feed(history, web(false));
    assertThat(bytes()).isLessThan(3_500_000);
    Map<String, Object> document = new LinkedHashMap<>();
    assertThat(report(history).addPoints("load1", 21 * DAY, 21, document)).isEmpty();
    List<Map<String, Object>> points = rows(document, "points");
    assertThat(points.get(0)).containsEntry("from", Instant.ofEpochMilli(START + CYCLE).toString());
    assertThat(points.stream().mapToLong(point -> (int) point.get("looks")).sum())
        .isEqualTo(cycles);
    assertThat(periods(history, DAY)).hasSize(1);
    history.close();
  }

  @Test
  void faultsAreReportedWithTimeAndReasonAlsoFromSummaries() throws IOException {
    HealthHistory history = new HealthHistory(folder);
    feed(history, web(true));
    feed(history, web(false));
    long down = wall;
    feed(history, web(false));
    feed(history, web(true));
    long up = wall;
    assertThat(periods(history, DAY))
        .containsExactly(
            Map.of(
                "from",
                text(down),
                "to",
                text(up),
                "seconds",
                (up - down) / 1_000,
                "lasting",
                false,
                "reading",
                "web_up",
                "state",
                "critical",
                "value",
                new BigDecimal("0"),
                "why",
                "no process"));
    for (int i = 0; i < 3 * DAY / CYCLE; i++) {
      feed(history, web(true));
    }
    List<Map<String, Object>> later = periods(history, 30 * DAY);
    assertThat(later).hasSize(1);
    assertThat(later.get(0)).containsEntry("from", text(down)).containsEntry("why", "no process");
    history.close();
  }

  @Test
  void pointsHaveRoundStepsAndLeaveOutAGap() throws IOException {
    HealthHistory history = new HealthHistory(folder);
    wall += 17 * 60_000;
    for (int i = 0; i < 360; i++) {
      wall += i == 100 ? 3 * 3_600_000 : 0;
      feed(history, web(true));
    }
    Map<String, Object> document = new LinkedHashMap<>();
    assertThat(report(history).addPoints("web_up", DAY, 10, document)).isEmpty();
    assertThat(rows(document, "points"))
        .extracting(point -> point.get("from").toString().substring(11))
        .containsExactly("00:17:30Z", "01:00:00Z", "04:07:30Z", "05:00:00Z", "06:00:00Z");
    history.close();
  }

  @Test
  void aNewFaultIsOnDiskWithinAMinute() throws IOException {
    HealthHistory killed = new HealthHistory(folder);
    for (boolean up : List.of(true, false, false, false)) {
      List<Reading> readings = new ArrayList<>(web(up).readings());
      // A lasting warning must not hide later ones.
      readings.add(new Reading("load1", 9_000, HealthState.DEGRADED));
      feed(killed, new Findings(readings, List.of(), web(up).reasons()));
    }
    barrier(killed);
    assertThat(periods(new HealthHistory(folder), DAY))
        .extracting(period -> period.get("reading"))
        .contains("web_up");
  }

  @Test
  void aRunOfTwoMinutesOutlastsItsPowerCut() throws IOException {
    HealthHistory killed = new HealthHistory(folder);
    for (int i = 0; i < 4; i++) {
      feed(killed, usual());
    }
    barrier(killed);

    assertThat(samples(new HealthHistory(folder))).hasSize(4);
  }

  @ParameterizedTest
  @EnumSource(names = {"DEGRADED", "CRITICAL"})
  void aFaultAndItsEndOutlastAPowerCutAMinuteLater(HealthState state) throws IOException {
    HealthHistory killed = new HealthHistory(folder);
    for (int i = 0; i < 100; i++) {
      feed(killed, usual());
    }
    for (int i = 0; i < 3; i++) {
      feed(killed, Findings.of(List.of(new Reading("pump", 0, state))));
    }
    feed(killed, usual());
    feed(killed, usual());
    barrier(killed);

    assertThat(faults(samples(new HealthHistory(folder))))
        .extracting(fault -> fault.get("reading") + " " + fault.get("seconds"))
        .containsExactly("pump 90");
  }

  @Test
  void whatACarrierHasTakenOutlastsAPowerCut() throws IOException {
    HealthHistory killed = new HealthHistory(folder);
    for (int i = 0; i < 100; i++) {
      feed(killed, usual());
    }
    barrier(killed);
    assertThat(samples(new HealthHistory(folder))).hasSizeLessThan(100);

    assertThat(CarriedSlices.pack(killed, wall).getHistoryList()).isNotEmpty();

    assertThat(samples(new HealthHistory(folder))).hasSize(100);
  }

  @Test
  void summariesKeepTwoFaultsApartUnlessAReadingFlapsAllDay() throws IOException {
    HealthHistory history = new HealthHistory(folder);
    for (int i = 1; i < DAY / CYCLE; i++) {
      feed(history, web(i % 4 != 1));
    }
    List<Sample> summaries = new ArrayList<>();
    history.read(() -> {
      history.forEachSummary(summaries::add);
      return true;
    });

    assertThat(summaries).hasSize(144 + 24);
    assertThat(summaries.subList(0, 3))
        .allMatch(one -> one.cycleCount() == 4 && one.summaries().get(0).badToMillis() == 0);
    history.close();
  }

  @ParameterizedTest(name = "{0} s")
  @CsvSource({"10, 1", "45, 3"})
  void aShortPowerCutIsAnAbsenceAndEndsAFaultButARestartIsNot(long seconds, int periods)
      throws IOException {
    try (HealthHistory before = new HealthHistory(folder)) {
      feed(before, web(true));
      feed(before, web(false));
    }
    wall += 1_000 * seconds;
    try (HealthHistory after = new HealthHistory(folder)) {
      feed(after, web(false));

      assertThat(periods(after, DAY)).hasSize(periods);
    }
  }

  @Test
  void aSummaryGivesTheSameFaultsAsItsCycles() {
    List<Sample> cycles = new ArrayList<>();
    for (int i = 1; i <= 8; i++) {
      List<Reading> readings = new ArrayList<>(web(i != 2).readings());
      if (i == 4 || i == 5) {
        readings.add(CollectReading.UNREADABLE.of("camera"));
      }
      cycles.add(Sample.of(i, 1, START + i * CYCLE, i * CYCLE, Findings.of(readings)));
    }

    assertThat(faults(cycles.stream().reduce(Sample::merge).stream().toList()))
        .isEqualTo(faults(cycles))
        .extracting(fault -> fault.get("reading") + " " + fault.get("seconds"))
        .containsExactly("camera_unreadable 60", "web_up 30");
  }

  private static List<Map<String, Object>> faults(List<Sample> samples) {
    Periods periods = new Periods(new SampleTimes(), 0, GAP, GAP, 10);
    samples.forEach(periods::add);
    return periods.all(false, START).stream().map(Period::toDocument).toList();
  }

  @Test
  void aKilledNodeLosesOnlyUnwrittenSamples() throws IOException {
    HealthHistory killed = new HealthHistory(folder);
    for (int i = 0; i < 500; i++) {
      feed(killed, usual());
    }
    barrier(killed);
    Path newest = files().reduce((one, other) -> other).orElseThrow();
    Files.write(newest, new byte[] {0, 0, 1, 0, 5}, StandardOpenOption.APPEND);
    HealthHistory next = new HealthHistory(folder);
    mono = 0;
    for (int i = 0; i < 500; i++) {
      feed(next, usual());
    }
    next.close();
    List<Sample> samples = samples(new HealthHistory(folder));
    assertThat(samples).hasSizeBetween(990, 1_000);
    assertThat(samples).extracting(Sample::lastCycle).isSorted().doesNotHaveDuplicates();
    killed.close();
  }

  @Test
  @Needs.Time
  void anUnwritableDiskPausesTheHistory() throws IOException {
    Path there = folder.resolve("history");
    Files.writeString(there, "not a folder");
    HealthHistory history = new HealthHistory(there);
    for (int i = 0; i < 3_000; i++) {
      feed(history, usual());
    }
    barrier(history);
    Files.delete(there);
    for (int i = 0; i < 20; i++) {
      feed(history, usual());
    }
    history.close();
    List<Sample> samples = samples(new HealthHistory(there));
    assertThat(samples.stream().filter(each -> each.firstCycle() == each.lastCycle()).count())
        .isBetween((long) HealthHistory.BUFFERED_CYCLES_MAX, 1_020L);
    assertThat(samples.getLast().lastCycle()).isEqualTo(3_020);
  }

  @Test
  void timesBeforeTheClockWasSetAreFoundLater() throws IOException {
    HealthHistory history = new HealthHistory(folder);
    wall = 5_000;
    feed(history, web(false));
    feed(history, web(true));
    assertThat(periods(history, DAY).get(0)).doesNotContainKeys("from", "to");
    wall = START;
    feed(history, web(true));
    assertThat(periods(history, DAY).get(0))
        .containsEntry("from", text(START + CYCLE - 2 * CYCLE))
        .containsEntry("to", text(START));
    wall -= 3_600_000; // set back: order stays, and nobody was absent
    feed(history, web(false));
    assertThat(periods(history, DAY)).hasSize(2);
    assertThat(periods(history, DAY).get(0)).containsEntry("lasting", true);
    history.close();
  }

  @Test
  void theTimeWhenANodeDidNotRunIsShownAsAbsence() throws IOException {
    HealthHistory history = new HealthHistory(folder);
    feed(history, web(false));
    long last = wall;
    wall += 3_600_000;
    feed(history, web(true));
    assertThat(periods(history, DAY).get(0))
        .containsEntry("state", "absent")
        .containsEntry("from", text(last))
        .containsEntry("to", text(wall));
    assertThat(periods(history, DAY).get(1)).containsEntry("to", text(last));
    history.close();
  }

  @Test
  @Campaign
  @Needs.Time
  void damageHidesOneFileAtMost() throws IOException {
    HealthHistory history = new HealthHistory(folder);
    for (int i = 0; i < 6_000; i++) {
      feed(history, usual());
    }
    history.close();
    int all = samples(new HealthHistory(folder)).size();
    Path middle = files().filter(f -> f.toString().contains("cycles")).skip(1).findFirst().get();
    byte[] bytes = Files.readAllBytes(middle);
    for (int i = 0; i < Sizes.of("history.damages", 3, 60); i++) {
      byte[] damaged = bytes.clone();
      damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
      Files.write(middle, damaged);
      assertThat(samples(new HealthHistory(folder)).size()).isBetween(all / 3, all);
    }
  }

  private void feed(HealthHistory history, Findings found) throws IOException {
    wall += CYCLE;
    mono += CYCLE;
    history.add(wall, mono, found);
    if (++fed % 500 == 0) {
      barrier(history);
    }
  }

  private static void barrier(HealthHistory history) throws IOException {
    assertThat(history.read(() -> true)).isTrue();
  }

  private static Findings web(boolean up) {
    SortedMap<String, String> why = new TreeMap<>();
    if (!up) {
      why.put("web_up", "no process");
    }
    HealthState state = up ? HealthState.OK : HealthState.CRITICAL;
    return new Findings(List.of(new Reading("web_up", up ? 1_000 : 0, state)), List.of(), why);
  }

  /** The readings of a default node, and a few services. */
  private Findings usual() {
    List<Reading> readings = new ArrayList<>();
    readings.add(new Reading("disk_free_mb", 84_000_000L + random.nextInt(40) * 1_000L, ok()));
    readings.add(new Reading("disk_pct", 22_200, ok()));
    readings.add(new Reading("load1", random.nextInt(200) * 10L, ok()));
    readings.add(new Reading("mem_pct", 41_000L + random.nextInt(30) * 100L, ok()));
    readings.add(new Reading("temp_c", 48_000L + random.nextInt(4) * 500L, ok()));
    List<Reading> details = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      readings.add(new Reading("service" + i + "_up", 1_000, ok()));
      details.add(new Reading("service" + i + "_mb", 30_000L + random.nextInt(9) * 100L, ok()));
    }
    return new Findings(readings, details, new TreeMap<>());
  }

  private static HealthState ok() {
    return HealthState.OK;
  }

  private HistoryReport report(HealthHistory history) {
    return new HistoryReport(history, true, wall, GAP);
  }

  private List<Map<String, Object>> periods(HealthHistory history, long span) throws IOException {
    Map<String, Object> document = new LinkedHashMap<>();
    report(history).addPeriods(span, document);
    return rows(document, "periods");
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> rows(Map<String, Object> document, String name) {
    return (List<Map<String, Object>>) document.get(name);
  }

  private static List<Sample> samples(HealthHistory history) throws IOException {
    List<Sample> samples = new ArrayList<>();
    history.read(() -> {
      history.forEach(samples::add);
      return true;
    });
    return samples;
  }

  private static String text(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }

  private Stream<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList().stream();
    }
  }

  private long bytes() throws IOException {
    return files().mapToLong(file -> file.toFile().length()).sum();
  }
}
