package io.echofield.swarmkit.feature.history;

import static io.echofield.swarmkit.feature.history.Resolution.TEN_MINUTES;
import static io.echofield.swarmkit.fixtures.PastDays.DAY;
import static io.echofield.swarmkit.fixtures.PastDays.HOUR;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.clock.SimulatedClocks;
import io.echofield.swarmkit.fixtures.PastDays;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From a node's own history to the copy that another node has. */
class HistorySliceTest {
  private static final long NOW = Instant.parse("2026-11-20T12:00:00Z").toEpochMilli();
  private static final Window WEEK = new Window(NOW - 7 * DAY, NOW);

  @TempDir private Path folder;
  private HealthHistory history;
  private HistoryCopy copy;

  @BeforeEach
  void open() {
    history = new HealthHistory(folder.resolve("own"));
    copy = copy(1);
  }

  @AfterEach
  void close() {
    history.close();
  }

  @Shows("P-3")
  @ParameterizedTest(name = "{0} bytes")
  @ValueSource(ints = {300, 16_384})
  void excerptsOfAnySizeAddUpToTheHistory(int bytesMax) throws IOException {
    int days = bytesMax == 300 ? 1 : 3;
    feed(history, days, NOW);
    long bytes = fetch(NOW, bytesMax);
    List<Sample> own = new ArrayList<>();
    history.read(() -> {
      history.forEachSummary(own::add);
      return 0;
    });
    assertThat(samples()).hasSize(144 * days).isEqualTo(own);
    assertThat(bytes / days).isLessThan(TEN_MINUTES.bytesPerDay());
  }

  /** The last clock was never set. */
  @Shows("P-4")
  @ParameterizedTest(name = "{0} hours")
  @ValueSource(longs = {0, -30, 5, -490_000})
  @Needs.Time
  @Gate
  void aFaultHasItsTrueTimeHoweverWrongTheClockIs(long hoursAhead) throws IOException {
    long clock = NOW + hoursAhead * HOUR;
    feed(history, 2, clock);
    fetch(clock, 16_384);
    assertThat(periods())
        .singleElement()
        .satisfies(period ->
            assertThat(period)
                .containsEntry("from", Instant.ofEpochMilli(NOW - DAY).toString())
                .containsEntry("seconds", 3_600L)
                .containsEntry("why", "no process"));
  }

  @ParameterizedTest(name = "clock set: {0}")
  @ValueSource(booleans = {false, true})
  @Shows("P-4")
  void onlyTheBootWithTheWrongClockIsShifted(boolean isSet) throws IOException {
    SimulatedClocks clocks = new SimulatedClocks();
    for (long wall : List.of(NOW - DAY, NOW - HOUR - 3 * DAY)) {
      history.close();
      clocks.reboot();
      clocks.step(wall - clocks.wallMillis());
      history = new HealthHistory(folder.resolve("own"), clocks);
      history.add(wall, 0, Findings.of(List.of()));
      assertThat(history.read(() -> true)).isTrue();
    }
    clocks.run(HOUR);
    clocks.step(isSet ? 3 * DAY : 0);
    fetch(clocks.wallMillis(), 16_384);
    assertThat(samples()).extracting(Sample::fromMillis).containsExactly(NOW - DAY, NOW - HOUR);
  }

  @Test
  void aDamagedFileCountsAsMissingDataAndNotAsAnAbsence() throws IOException {
    feed(history, 3, NOW);
    fetch(NOW, 2_000);
    Path middle = files(1).get(3);
    Files.write(middle, new byte[] {1, 2, 3});
    Files.write(middle.resolveSibling("draft"), new byte[] {4}); // as a crash leaves it
    assertThat(periods()).extracting(period -> period.get("state")).containsExactly("critical");
    assertThat(copy.missing(TEN_MINUTES, WEEK)).hasSize(1);
    fetch(NOW, 2_000);
    assertThat(samples()).hasSize(3 * 144);
  }

  @Test
  void aGrownSummaryReplacesItsEarlierVersion() throws IOException {
    feed(history, 1, NOW);
    Sample last = HistorySlice.of(history, TEN_MINUTES, WEEK, NOW, NOW, 1).samples().get(0);
    Sample begun = sample(last.fromMillis(), "load1");
    copy.add(
        TEN_MINUTES,
        excerpt(new Window(NOW - 2 * HOUR, last.fromMillis() + 1_000), List.of(begun)));
    copy.add(
        TEN_MINUTES,
        HistorySlice.of(history, TEN_MINUTES, new Window(NOW - HOUR, NOW), NOW, NOW, 16_384));
    assertThat(samples()).hasSize(6).endsWith(last);
  }

  @Test
  void aShortenedExcerptBeginsWithItsFirstSummary() throws IOException {
    feed(history, 1, NOW);
    assertThat(HistorySlice.of(history, TEN_MINUTES, WEEK, NOW, NOW, 1).window())
        .isEqualTo(new Window(NOW - 600_000, NOW));
  }

  @Test
  void aCopyFetchedWithAClockFarAheadIsFetchedAgain() throws IOException {
    fetch(NOW, 16_384);
    copy.clearIfAfter(TEN_MINUTES, NOW);
    assertThat(copy.missing(TEN_MINUTES, WEEK)).isEmpty();
    copy.clearIfAfter(TEN_MINUTES, NOW - HOUR);
    assertThat(copy.missing(TEN_MINUTES, WEEK)).containsExactly(WEEK);
  }

  @Test
  void storedExcerptsAreBounded() throws IOException {
    byte[] large = new byte[30_000];
    for (int i = 1; i <= 40; i++) {
      copy.add(TEN_MINUTES, new HistorySlice(new Window(i, i + 1), Bytes.copyOf(large)));
      copy.recordAbsence(new Window(i, i + 1));
    }
    assertThat(files(1).stream().mapToLong(file -> file.toFile().length()).sum())
        .isBetween(HistoryCopy.BYTES_MAX - 30_000L, (long) HistoryCopy.BYTES_MAX);
    assertThat(copy.missing(TEN_MINUTES, new Window(1, 41))).containsExactly(new Window(1, 7));
    assertThat(copy.absences()).hasSize(HistoryCopy.ABSENCES_MAX);
    for (int i = 2; i < HistoryCopy.NODES_MAX + 5; i++) {
      copy(i).recordAbsence(WEEK);
    }
    assertThat(HistoryCopy.pendingNodes(folder.resolve("others"))).hasSize(HistoryCopy.NODES_MAX);
  }

  @Shows("P-3")
  @Test
  void summariesThatBreakALimitAreRefused() throws IOException {
    Sample good = sample(NOW - HOUR, "load1");
    assertThat(excerpt(WEEK, List.of(good)).isValid()).isTrue();
    ReadingSummary span = good.summaries().get(0);
    Sample full =
        new Sample(1, 1, 1, NOW - 1, NOW - 1, 0, Collections.nCopies(256, span), new TreeMap<>());
    assertThat(
            List.of(
                excerpt(WEEK, List.of(sample(NOW, "load1"))),
                excerpt(WEEK, List.of(good, good.startingAt(NOW - DAY))),
                excerpt(WEEK, List.of(sample(NOW - HOUR, "\u001b[2J"))),
                excerpt(WEEK, Collections.nCopies(289, good)),
                excerpt(WEEK, Collections.nCopies(200, full))))
        .noneMatch(HistorySlice::isValid);
  }

  @Test
  @Campaign
  void damagedSummariesAreRefusedOrCanBeShown() throws IOException {
    feed(history, 1, NOW - DAY + 2 * HOUR);
    Window first = new Window(WEEK.from(), NOW - 2 * DAY + 4 * HOUR);
    byte[] valid =
        HistorySlice.of(history, TEN_MINUTES, first, NOW, NOW, 16_384).summaries().toArray();
    Fuzzer.test(
        new Fuzzer.Target(
            "the content of an excerpt",
            List.of(HistoryFuzzTest.inflated(valid)),
            IOException.class,
            input -> {
              SampleTimes times = new SampleTimes();
              Periods periods = new Periods(times, 0, 1, 1, 10);
              Points points = new Points("load1", WEEK.from(), 10);
              Bytes bytes = Bytes.copyOf(HistoryFuzzTest.deflated(input));
              for (Sample sample : new HistorySlice(WEEK, bytes).samples()) {
                periods.add(sample);
                points.add(sample);
              }
              periods.all(true, NOW).forEach(Period::toDocument);
              assertThat(points.documents()).hasSizeLessThanOrEqualTo(20);
            }));
  }

  /** Asks for the newest missing time until there is none; returns the bytes of all answers. */
  private long fetch(long ownClock, int bytesMax) throws IOException {
    long bytes = 0;
    for (List<Window> missing = copy.missing(TEN_MINUTES, WEEK);
        !missing.isEmpty();
        missing = copy.missing(TEN_MINUTES, WEEK)) {
      HistorySlice excerpt =
          HistorySlice.of(history, TEN_MINUTES, missing.getLast(), NOW, ownClock, bytesMax);
      assertThat(excerpt.isValid()).isTrue();
      assertThat(excerpt.samples().size() <= 1 || excerpt.summaries().size() <= bytesMax).isTrue();
      bytes += excerpt.summaries().size();
      copy.add(TEN_MINUTES, excerpt);
    }
    return bytes;
  }

  private HistoryCopy copy(int node) {
    return new HistoryCopy(folder.resolve("others"), author(node), this);
  }

  private static Author author(int node) {
    byte[] key = new byte[Author.BYTES];
    new Random(node).nextBytes(key);
    return new Author(Bytes.copyOf(key));
  }

  private List<Path> files(int node) throws IOException {
    try (Stream<Path> all = Files.list(folder.resolve("others/" + author(node).bytes().hex()))) {
      return all.sorted().toList();
    }
  }

  private List<Sample> samples() throws IOException {
    List<Sample> samples = new ArrayList<>();
    copy.forEach(samples::add);
    return samples;
  }

  private List<Map<Object, Object>> periods() throws IOException {
    Map<String, Object> document = new LinkedHashMap<>();
    new HistoryReport(copy, true, NOW, 180_000).addPeriods(7 * DAY, document);
    return ((List<?>) document.get("periods"))
        .stream().<Map<Object, Object>>map(row -> Map.copyOf((Map<?, ?>) row)).toList();
  }

  private static Sample sample(long millis, String reading) {
    ReadingSummary span = new ReadingSummary(reading, 1, 1, 1, 1, HealthState.OK, 0, 0);
    return new Sample(1, 1, 1, millis, millis, 0, List.of(span), new TreeMap<>());
  }

  private static HistorySlice excerpt(Window window, List<Sample> samples) throws IOException {
    return new HistorySlice(window, Bytes.copyOf(SampleCodec.encode(samples)));
  }

  private static void feed(HealthHistory history, int days, long endMillis) throws IOException {
    PastDays.feed(history::add, () -> history.read(() -> 0), days, endMillis);
  }
}
