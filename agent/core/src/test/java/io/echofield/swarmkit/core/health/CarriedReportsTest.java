package io.echofield.swarmkit.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the base shows of a station whose reports come on carriers. */
class CarriedReportsTest {
  private static final long MINUTE = 60_000;
  private static final long DAY = 24 * 60 * MINUTE;
  private static final long JOINED = 1_800_000_000_000L;
  private static final Author STATION = new Author(Bytes.ofHex("0000000000aa"));
  private static final Author VAN = new Author(Bytes.ofHex("0000000000bb"));
  private static final Reading PUMP_DOWN = new Reading("pump_up", 0, HealthState.CRITICAL);

  private final HealthBoard board = new HealthBoard(15 * MINUTE, 10_000);

  @Test
  @Shows("N-13")
  void aReportShowsAllReadingsWithTheTimeOfTheVisit() {
    bring(signed(1, 60, JOINED + DAY, disk(11)), JOINED + DAY + 1_000);

    PeerView view = view(JOINED + DAY + 1_000);
    assertThat(view.isCarried()).isTrue();
    assertThat(view.state()).isEqualTo(PeerState.OFFLINE);
    assertThat(view.reason()).isEqualTo("no news since the last visit");
    assertThat(view.sinceWallMillis()).isEqualTo(JOINED + DAY);
    assertThat(view.readings()).contains(disk(11));
    assertThat(view.peer().orElseThrow().profile()).contains(NodeProfile.BLANK);
  }

  @Test
  void aRestartJustAfterAVisitDoesNotMakeTheStationReachable() {
    long now = JOINED + DAY + 1_000;
    bring(signed(1, 60, JOINED + DAY, disk(11)), now);
    HealthBoard restarted = new HealthBoard(15 * MINUTE, 10_000);
    restarted.restore(List.of(board.peer(STATION).orElseThrow()));

    assertThat(restarted.view(STATION, now).orElseThrow().isCarried()).isTrue();
  }

  @ParameterizedTest(name = "clock off by {0} days")
  @ValueSource(longs = {-20_000, -2, 30})
  @Shows("N-13")
  void anImpossibleTimeIsReplacedByTheArrival(long days) {
    bring(signed(1, 60, JOINED + DAY + days * DAY), JOINED + 2 * DAY);

    assertThat(view(JOINED + 2 * DAY).sinceWallMillis()).isEqualTo(JOINED + 2 * DAY);
  }

  @Test
  void aStationThatWasRestoredFromAnImageIsHeardAgain() {
    bring(signed(9, 60, JOINED + DAY, disk(11)), JOINED + 2 * DAY);
    bring(signed(2, 60, JOINED + 9 * DAY, disk(12)), JOINED + 10 * DAY);

    assertThat(view(JOINED + 10 * DAY).readings()).contains(disk(12));
  }

  @ParameterizedTest(name = "parcel first: {0}")
  @ValueSource(booleans = {false, true})
  @Shows("N-13")
  void aVansShorterReportOfTheSameVisitLosesNoReading(boolean parcelFirst) {
    long now = JOINED + 2 * DAY;
    Reading recovered = new Reading("web_up", 0, HealthState.DEGRADED);
    Peer parcel = signed(1, 60, JOINED + DAY, disk(11), recovered);
    Peer last = signed(1, 180, JOINED + DAY + 2 * MINUTE, disk(12), PUMP_DOWN);
    Peer relayed =
        new Peer(
                STATION,
                "station",
                Bytes.EMPTY,
                1,
                7,
                last.report(),
                last.lastSeenWallMillis(),
                false)
            .withCarriedReport();

    if (parcelFirst) {
      bring(parcel, now);
    }
    board.offerRelayed(relayed, VAN, true, false, now);
    if (!parcelFirst) {
      bring(parcel, now);
    }

    assertThat(view(now).readings()).contains(disk(11), PUMP_DOWN).doesNotContain(recovered);
    assertThat(view(now).peer().orElseThrow().profile()).contains(NodeProfile.BLANK);
    assertThat(view(now).via()).contains(VAN);
    assertThat(view(now).sinceWallMillis()).isEqualTo(JOINED + DAY + 2 * MINUTE);
  }

  @ParameterizedTest(name = "reload: {0}")
  @ValueSource(booleans = {false, true})
  void aVanThatRepeatsItsShortReportAfterARestartErasesNoReading(boolean isReload) {
    long now = JOINED + 2 * DAY;
    bring(signed(1, 60, JOINED + DAY, disk(11)), now);
    HealthBoard next = new HealthBoard(15 * MINUTE, 10_000);
    if (isReload) {
      next.resume(board);
    } else {
      next.restore(board.peers());
    }

    next.offerRelayed(
        signed(1, 120, JOINED + DAY + MINUTE).withCarriedReport(), VAN, true, false, now);

    assertThat(next.view(STATION, now).orElseThrow().readings()).contains(disk(11));
  }

  @Test
  void theReportOnALaterDriveIsNotCreditedToTheVan() {
    board.offerRelayed(
        signed(1, 60, JOINED + DAY).withCarriedReport(), VAN, true, false, JOINED + 2 * DAY);

    bring(signed(1, 60 + 5 * 86_400, JOINED + 6 * DAY, disk(11)), JOINED + 7 * DAY);

    assertThat(view(JOINED + 7 * DAY).readings()).contains(disk(11));
    assertThat(view(JOINED + 7 * DAY).via()).isEmpty();
  }

  @Test
  void aVansParcelReplacesTheReadingsOfADriveThatLeftJustBefore() {
    long now = JOINED + 2 * DAY;
    bring(signed(1, 60, JOINED + DAY, disk(11)), now);
    board.offerRelayed(
        signed(1, 660, JOINED + DAY + 10 * MINUTE).withCarriedReport(), VAN, true, false, now);

    bring(signed(1, 600, JOINED + DAY + 9 * MINUTE, disk(12)), now);

    assertThat(view(now).readings()).contains(disk(12));
  }

  @Test
  void theUptimeDatesADriveThatLeftJustAfterAVan() {
    long now = JOINED + 2 * DAY;
    board.offerRelayed(signed(1, 60, JOINED + DAY).withCarriedReport(), VAN, true, false, now);

    bring(signed(1, 660, 0), now);

    assertThat(view(now).lastSeenWallMillis()).isEqualTo(JOINED + DAY + 10 * MINUTE);
  }

  @ParameterizedTest(name = "left behind: {0}")
  @ValueSource(booleans = {false, true})
  void dataIsOverdueOnlyIfTheVanHasLeftItBehind(boolean isLeftBehind) {
    Reading late = CollectReading.LATE.of("camera");
    Peer last = signed(1, 180, JOINED + DAY, late);
    board.offerRelayed(last.withCarriedReport(), VAN, true, false, JOINED + DAY);

    bring(signed(1, 60, JOINED + DAY, isLeftBehind ? late : disk(11)), JOINED + DAY);

    assertThat(view(JOINED + DAY).report().orElseThrow().state())
        .isEqualTo(isLeftBehind ? HealthState.CRITICAL : HealthState.OK);
  }

  @Test
  void aFullReportKeepsItsLimitWithTheMarker() {
    Reading[] all =
        IntStream.range(0, HealthReport.READINGS_MAX)
            .mapToObj(i -> new Reading("a" + i, 0, HealthState.CRITICAL))
            .toArray(Reading[]::new);
    bring(signed(1, 60, JOINED, all), JOINED);

    assertThat(view(JOINED).isCarried()).isTrue();
    assertThat(view(JOINED).readings()).hasSize(HealthReport.READINGS_MAX);
  }

  @Test
  void aForgottenStationReturnsOnlyWithANewReport() {
    Peer first = signed(2, 60, JOINED + DAY);
    bring(first, JOINED + DAY);
    assertThat(board.forget(STATION)).isPresent();

    bring(first, JOINED + 2 * DAY);
    assertThat(board.peer(STATION)).isEmpty();
    bring(signed(3, 60, JOINED + 3 * DAY), JOINED + 3 * DAY);
    assertThat(board.peer(STATION)).isPresent();
  }

  /** The station restarts at random, and a restart may leave its clock unset. */
  @Test
  @Shows("N-13")
  void carriersInAnyOrderLeaveTheLatestVisitThatHasArrived() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      HealthBoard base = new HealthBoard(15 * MINUTE, 10_000);
      List<Peer> underWay = new ArrayList<>();
      Map<Peer, Long> trueTimes = new HashMap<>();
      long now = JOINED;
      long session = 0;
      long started = 0;
      long error = 0;
      Optional<Peer> latest = Optional.empty();
      for (int visit = 1; visit <= 20; visit++) {
        now += MINUTE + random.nextLong(10 * DAY);
        if (visit == 1 || random.nextInt(3) == 0) {
          session += 1 + random.nextInt(20);
          started = now - MINUTE;
          error = random.nextInt(3) == 0 ? -started : 0;
        }
        Peer report = signed(session, (now - started) / 1_000, now + error, disk(visit));
        underWay.add(report);
        trueTimes.put(report, now);
        while (!underWay.isEmpty() && random.nextInt(3) > 0) {
          now += random.nextLong(DAY);
          Peer brought = underWay.get(random.nextInt(underWay.size()));
          if (random.nextInt(4) > 0) {
            underWay.remove(brought);
          }
          base.offerCarried(brought, JOINED, now);
          latest =
              Stream.concat(latest.stream(), Stream.of(brought))
                  .max(Comparator.comparing(trueTimes::get));
          PeerView view = base.view(STATION, now).orElseThrow();
          assertThat(view.readings())
              .as("seed %d", seed)
              .containsAll(latest.orElseThrow().report().orElseThrow().readings());
          assertThat(view.sinceWallMillis())
              .as("seed %d", seed)
              .isBetween(trueTimes.get(latest.get()), now);
        }
      }
    }
  }

  private void bring(Peer signed, long now) {
    board.offerCarried(signed, JOINED, now);
  }

  private PeerView view(long now) {
    return board.view(STATION, now).orElseThrow();
  }

  private static Reading disk(long percent) {
    return new Reading("disk_pct", 1_000 * percent, HealthState.OK);
  }

  private static Peer signed(long session, long uptimeSeconds, long clock, Reading... readings) {
    List<Reading> all = List.of(readings);
    HealthReport report =
        new HealthReport(
            Scoring.of(all).state(), 100, HybridTime.ofWall(clock), all, uptimeSeconds, 0, 0, 0, 0);
    return new Peer(
        STATION,
        "station",
        Bytes.EMPTY,
        session,
        1,
        Optional.of(report),
        clock,
        false,
        "0.4.0",
        Optional.of(NodeProfile.BLANK));
  }
}
