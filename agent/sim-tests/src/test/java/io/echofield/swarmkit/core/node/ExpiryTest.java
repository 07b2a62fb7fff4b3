package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task expires by its creator's clock, whatever the other clocks show. */
class ExpiryTest {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;
  private static final long YEAR = 365 * DAY;
  private static final long UNSET = -VirtualSwarm.WALL_START_MILLIS;
  private static final long FOR_EVER = Long.MAX_VALUE;

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell depot = swarm.cell("depot");
  private final VirtualCell site = swarm.cell("site");
  private final VirtualNode base = swarm.node(depot);
  private final VirtualNode van = swarm.node(depot, site);
  private final VirtualNode station = swarm.node(depot, site);

  /** Starts with the van at the depot and the station alone. */
  private void start(long stationSkewMillis) {
    station.clock.skewMillis = stationSkewMillis;
    station.cut(depot);
    van.cut(site);
    swarm.startAll();
    swarm.run(5 * SECOND);
  }

  private TaskId order(long validMillis) {
    return order(Optional.of(station.author()), List.of(), validMillis);
  }

  private TaskId order(Optional<Author> target, List<String> labels, long validMillis) {
    return order(target, labels, Optional.empty(), validMillis);
  }

  private TaskId order(
      Optional<Author> target, List<String> labels, Optional<TaskId> after, long validMillis) {
    long notAfter =
        validMillis == FOR_EVER
            ? 0
            : (base.wallMillis() + validMillis - HybridTime.BASE_MILLIS) / SECOND;
    Spec spec = new Spec(1, Spec.PRIORITY_DEFAULT, notAfter, 1, new TreeMap<>());
    Command add =
        new Command.AddTask(
            new ActionName(validMillis == FOR_EVER ? "operators-order" : "noop"),
            target,
            labels,
            after,
            spec,
            false,
            false,
            Optional.empty());
    TaskId id = ((Reply.Accepted) base.command(add).orElseThrow()).task().orElseThrow();
    swarm.run(SECOND);
    return id;
  }

  private void connect() {
    station.heal(depot);
    swarm.run(10 * SECOND);
  }

  private void roundTrip() {
    van.cut(depot);
    van.heal(site);
    swarm.run(40 * SECOND);
    van.cut(site);
    van.heal(depot);
    swarm.run(20 * SECOND);
  }

  /** Carries all entries in a file, which has no head signatures unless it is {@code signed}. */
  private void carry(VirtualNode from, VirtualNode to, long madeMillis, boolean signed) {
    Ledger ledger = from.core().ledger();
    List<Entry> entries =
        ledger.reader().arrivals(0, 1_000).stream().map(StoredEntry::entry).toList();
    List<HeadSig> proofs =
        ledger.logs().values().stream()
            .flatMap(log -> log.proof().stream())
            .filter(any -> signed)
            .toList();
    to.command(
        new Command.ImportBundle(
            Optional.empty(), from.author(), "", madeMillis, entries, proofs, List.of()));
    swarm.run(SECOND);
  }

  private void assertRan(TaskId task) {
    assertThat(station.task(task).orElseThrow().status()).isEqualTo(TaskStatus.DONE);
    assertThat(station.executedJobs).hasSize(1);
  }

  private void assertExpired(TaskId task) {
    assertThat(station.task(task).orElseThrow().reason()).isEqualTo("expired");
    assertThat(station.executedJobs).isEmpty();
  }

  private void assertWaits(TaskId task) {
    assertThat(station.core().waitReason(task.key())).contains(WaitCode.WAIT_CLOCK.reason());
    assertThat(station.executedJobs).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {UNSET, -3 * DAY, -5 * MINUTE, 0, 5 * MINUTE, YEAR})
  @Shows({"H-4", "H-5"})
  void inContactOnlyTheValidOrderRuns(long skewMillis) {
    start(skewMillis);
    TaskId late = order(2 * SECOND);
    swarm.run(20 * SECOND);
    connect();
    assertExpired(late);

    assertRan(order(MINUTE));
  }

  @Test
  void clocksThatAgreeCostNoNote() {
    start(0);
    connect();
    TaskId task = order(MINUTE);

    assertRan(task);
    assertThat(ClockNotes.hasAsked(base.task(task).orElseThrow(), station.author())).isFalse();
  }

  @ParameterizedTest
  @ValueSource(longs = {-3 * DAY, YEAR})
  void theOrderOfACreatorWithAWrongClockRuns(long skewMillis) {
    base.clock.skewMillis = skewMillis;
    start(0);
    connect();

    assertRan(order(MINUTE));
  }

  @Test
  @Shows("H-3")
  void whatACreatorSignedBeforeItsClockWasCorrectedProvesNothing() {
    base.clock.skewMillis = YEAR;
    start(0);
    base.add(base, "noop");
    connect();
    base.clock.skewMillis = 0;

    assertRan(order(MINUTE));
  }

  @ParameterizedTest
  @ValueSource(longs = {UNSET, -3 * DAY})
  void aCreatorWhoseClockFallsBackRevivesNothing(long skewMillis) {
    start(0);
    TaskId task = order(2 * SECOND);
    swarm.run(5 * SECOND);
    base.clock.skewMillis = skewMillis;
    connect();
    swarm.run(30 * SECOND);

    assertExpired(task);
  }

  @ParameterizedTest
  @ValueSource(longs = {8 * MINUTE, YEAR})
  void aThirdClockExpiresNothing(long skewMillis) {
    van.clock.skewMillis = skewMillis;
    start(0);
    van.add(van, "noop");
    connect();

    assertRan(order(MINUTE));
  }

  @ParameterizedTest
  @ValueSource(longs = {UNSET, YEAR})
  @Shows("H-6")
  void aVanCarriesQuestionAndAnswer(long skewMillis) {
    start(skewMillis);
    TaskId task = order(HOUR);
    roundTrip();
    assertWaits(task);

    roundTrip();
    assertRan(task);
  }

  @ParameterizedTest
  @ValueSource(longs = {UNSET, YEAR})
  @Shows("H-4")
  void tasksThatFollowEachOtherNeedNoFurtherVisit(long skewMillis) {
    start(skewMillis);
    TaskId last = order(HOUR);
    for (int i = 0; i < 2; i++) {
      last = order(Optional.of(station.author()), List.of(), Optional.of(last), HOUR);
    }
    roundTrip();
    station.restart();
    swarm.run(20 * SECOND);
    assertThat(station.executedJobs).isEmpty();

    roundTrip();
    assertThat(base.task(last).orElseThrow().status()).isEqualTo(TaskStatus.DONE);
    assertThat(station.executedJobs).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(longs = {UNSET, YEAR})
  @Shows("H-7")
  void theStationMayRestartBetweenTwoVisits(long skewMillis) {
    start(skewMillis);
    TaskId task = order(HOUR);
    roundTrip();
    for (int i = 0; i < 6; i++) {
      station.restart();
      swarm.run(20 * SECOND);
    }
    assertWaits(task);
    assertThat(station.task(task).orElseThrow().remarks()).hasSize(4);

    roundTrip();
    assertRan(task);
  }

  @ParameterizedTest
  @ValueSource(longs = {UNSET, YEAR})
  @Shows("H-7")
  void anOrderThatExpiredWhileTheStationAndItsClockStoodStillDoesNotRun(long skewMillis) {
    start(skewMillis);
    order(3 * DAY);
    roundTrip();
    van.cut(depot);
    van.clock.skewMillis = 4 * DAY;
    van.restart();
    station.restart();

    roundTrip();
    assertThat(station.executedJobs).isEmpty();
  }

  @Test
  @Shows("H-7")
  void withoutAnyClockADrivesAnswerStartsNothingThatExpiresAfterARestart() {
    start(UNSET);
    TaskId task = order(10 * YEAR);
    carry(base, station, 0, true);
    carry(station, base, 0, true);
    station.restart();
    carry(base, station, 0, true);
    swarm.run(MINUTE);
    assertWaits(task);

    roundTrip();
    assertRan(task);
  }

  @Test
  @Shows("H-7")
  void aDrivesVerifiedAnswerOutlastsARestartIfTheOrderNeverExpires() {
    start(UNSET);
    TaskId task = order(FOR_EVER);
    carry(base, station, 0, true);
    carry(station, base, 0, true);
    station.restart();
    carry(base, station, 0, false);
    assertWaits(task);

    carry(base, station, 0, true);
    assertRan(task);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 31 * DAY})
  @Shows("H-7")
  void aWrongClockThatKeepsRunningMeasuresTheAgeOfADrivesAnswer(long journeyMillis) {
    start(YEAR);
    connect();
    station.cut(depot);
    TaskId task = order(30 * DAY);
    carry(base, station, 0, true);
    carry(station, base, 0, true);
    station.clock.skewMillis += journeyMillis;
    station.restart();
    carry(base, station, 0, true);
    swarm.run(20 * SECOND);

    if (journeyMillis == 0) {
      assertRan(task);
    } else {
      assertExpired(task);
    }
  }

  /** A clock that is not set shows the same times after each boot. */
  @Test
  @Shows("H-7")
  void theStoredReportOfAVanDoesNotDateADrivesAnswer() {
    start(UNSET);
    TaskId task = order(HOUR);
    roundTrip();
    station.clock.skewMillis -= 20 * SECOND;
    station.restart();
    carry(base, station, 0, true);
    swarm.run(20 * SECOND);

    assertWaits(task);
  }

  @Test
  @Shows("H-7")
  void aVanWithoutAClockDoesNotDateTheAnswerThatItBrings() {
    van.clock.skewMillis = UNSET;
    start(UNSET);
    TaskId task = order(HOUR);
    roundTrip();
    station.restart();
    roundTrip();

    assertWaits(task);
  }

  @Test
  @Shows("H-7")
  void anEarlierAnswerDoesNotOverruleAClockThatWasSetSince() {
    start(UNSET);
    TaskId task = order(30 * DAY);
    carry(base, station, 0, true);
    carry(station, base, 0, true);
    station.clock.skewMillis = 31 * DAY;
    station.restart();
    carry(base, station, 0, true);
    swarm.run(20 * SECOND);

    assertExpired(task);
  }

  @Test
  void anOrderThatExpiredInTheVanDoesNotRunOnAClockThatIsBehind() {
    start(-3 * DAY);
    TaskId task = order(5 * SECOND);
    van.cut(depot);
    swarm.run(MINUTE);
    roundTrip();
    assertWaits(task);

    roundTrip();
    assertExpired(task);
  }

  @Test
  void aValidOrderRunsAtTheFirstVisitOnAClockThatIsBehind() {
    start(-3 * DAY);
    TaskId task = order(HOUR);
    roundTrip();

    assertRan(task);
  }

  @Test
  @Shows("H-5")
  void anAnswerThatArrivesAfterTheExpiryStartsNothing() {
    start(UNSET);
    TaskId task = order(90 * SECOND);
    roundTrip();
    van.cut(depot);
    swarm.run(40 * SECOND);
    roundTrip();
    swarm.run(MINUTE);

    assertExpired(task);
  }

  @Test
  @Shows("H-5")
  void onlyAVerifiedAnswerToThisProcessApplies() {
    start(UNSET);
    TaskId task = order(HOUR);
    carry(base, station, 0, true);
    carry(station, base, 0, true);
    station.restart();
    carry(base, station, 0, true);
    assertWaits(task);

    carry(station, base, 0, true);
    carry(base, station, 0, false);
    assertWaits(task);

    carry(base, station, 0, true);
    assertRan(task);
  }

  @Test
  @Shows("H-3")
  void aLaterEntryOfTheCreatorProvesTheExpiry() {
    start(-3 * DAY);
    TaskId task = order(MINUTE);
    base.clock.skewMillis = HOUR;
    base.add(base, "noop");
    swarm.run(SECOND);
    carry(base, station, 0, true);

    assertExpired(task);
  }

  @Test
  @Shows("H-3")
  void theTimeOfTheCreatorsBundleProvesTheExpiry() {
    start(-3 * DAY);
    TaskId task = order(2 * SECOND);
    swarm.run(5 * SECOND);
    carry(van, station, van.wallMillis(), true);
    assertWaits(task);

    carry(base, station, base.wallMillis(), true);
    assertExpired(task);
  }

  @Test
  @Shows("H-6")
  void withoutEvidenceAPlausibleClockDecidesForGood() {
    start(YEAR);
    TaskId task = order(HOUR);
    carry(base, station, base.wallMillis(), true);
    swarm.run(ClockExchange.TIMEOUT_MILLIS);
    assertExpired(task);

    station.clock.skewMillis = 0;
    station.restart();
    connect();
    assertExpired(task);
  }

  @Test
  void settingTheClockEndsTheWait() {
    start(UNSET);
    TaskId task = order(HOUR);
    carry(base, station, 0, true);
    station.clock.skewMillis = 0;
    swarm.run(20 * SECOND);

    assertRan(task);
  }

  @ParameterizedTest
  @ValueSource(longs = {UNSET, -3 * DAY, YEAR})
  void anyNodeTasksFollowTheSameClock(long skewMillis) {
    station.labels.put("site", "north");
    start(skewMillis);
    order(Optional.empty(), List.of("site=north"), 2 * SECOND);
    TaskId valid = order(Optional.empty(), List.of("site=north"), HOUR);
    swarm.run(5 * SECOND);
    connect();
    swarm.run(MINUTE);

    assertRan(valid);
  }
}
