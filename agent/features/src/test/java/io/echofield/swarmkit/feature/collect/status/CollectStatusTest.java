package io.echofield.swarmkit.feature.collect.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.health.CollectReading;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.feature.collect.status.SourceList.Stations;
import io.echofield.swarmkit.wire.collect.CarriedContact;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CollectStatusTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;

  private static KnownSource.Builder report(String station, SourceFault.Kind... faults) {
    SourceSummary.Builder summary =
        SourceSummary.newBuilder().setWaitingFiles(3).setOldestAgeSeconds(60);
    for (SourceFault.Kind kind : faults) {
      summary.addFaults(SourceFaults.of(kind, 1, "/mnt/my disk"));
    }
    return KnownSource.newBuilder()
        .setStation(station)
        .setSource("camera")
        .setSummary(summary)
        .setReported(NOW);
  }

  private static CollectStatus station(boolean openSwarm, int sources, SourceFault.Kind... faults) {
    Map<SourceSetting, KnownSource> own = new LinkedHashMap<>();
    for (int i = 0; i < sources; i++) {
      String name = "the-longest-name-" + (100 + i);
      own.put(
          new FolderSetting(
              name,
              "/mnt/my disk",
              List.of(),
              List.of(),
              1_000,
              Optional.of(Deletion.after(HOUR)),
              Optional.of(HOUR),
              Optional.empty(),
              false,
              false),
          report("van", faults).setSource(name).build());
    }
    return new CollectStatus("van", openSwarm, own, List.of(), NOW);
  }

  private static CollectStatus base(long nowMillis, KnownSource.Builder... reports) {
    return new CollectStatus(
        "base",
        false,
        Map.of(),
        Stream.of(reports).map(KnownSource.Builder::build).toList(),
        nowMillis);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"OTHER", "UNRECOGNIZED"})
  void eachFaultIsAReadingAndAProblemWithANextStep(SourceFault.Kind kind) {
    CollectStatus status = station(false, 1, kind);
    Reason problem = status.problems("/data").get(0);
    assertThat(problem.code().name()).isEqualTo("COLLECT_" + kind);
    assertThat(status.readings())
        .extracting(Reading::name)
        .containsExactly(problem.text("reading"));
    assertThat(MessageCatalog.of(problem)).contains("the-longest-name-100");
    assertThat(MessageCatalog.of(problem, "next")).isNotEmpty();
    assertThat(MessageCatalog.of(problem, "command"))
        .matches("|echofield file list|[^']* '/mnt/my disk'");
  }

  @Test
  void aSourceWithoutFaultsHasAReadingOnlyInAnOpenSwarm() {
    assertThat(station(false, 1).readings()).isEmpty();
    assertThat(station(true, 1).readings())
        .containsExactly(CollectReading.NO_BASE.of("the-longest-name-100"));
  }

  @Test
  void ofTooManyReadingsEachSourceKeepsItsFirst() {
    assertThat(station(false, 16, SourceFault.Kind.SILENT, SourceFault.Kind.UNREADABLE).readings())
        .hasSize(16)
        .allMatch(reading -> reading.name().endsWith("_unreadable"));
  }

  @Test
  void aFullDiskIsOneProblemOfTheBaseWhileStationsAreRefused() {
    KnownSource.Builder one = report("a").setHold(CollectHold.RECEIVER_FULL);
    KnownSource.Builder other = report("b").setHold(CollectHold.RECEIVER_FULL);
    assertThat(base(NOW, one, other).readings())
        .extracting(Reading::name)
        .containsExactly("collected_dir_full");
    assertThat(base(NOW + 3 * HOUR, one, other).readings()).isEmpty();
  }

  @Test
  void problemsAreListedFirstAndTheDataOfAnAbsentStationKeepsAgeing() {
    List<SourceRow> rows =
        SourceList.of(
            base(NOW + HOUR, report("s-10"), report("s-9"), report("z", SourceFault.Kind.LATE)),
            Stations.NONE,
            name -> List.of());
    assertThat(rows).extracting(SourceRow::node).containsExactly("z", "s-9", "s-10");
    assertThat(rows.get(1).oldestAgeS()).contains(3_660L);
    assertThat(rows.get(1).asOf()).contains(Documents.time(NOW));
  }

  @Test
  void aCarriedSourceWaitsForItsCarrierAndNotForALink() {
    KnownSource.Builder carried =
        report("a").setHold(CollectHold.NO_ROUTE).setCarried(CarriedContact.getDefaultInstance());
    SourceRow row = SourceList.of(base(NOW, carried), Stations.NONE, name -> List.of()).get(0);
    assertThat(row.text()).isEqualTo("waits for a carrier");
    assertThat(row.asOf()).contains(Documents.time(NOW));
  }

  @Test
  void dataFromADriveDoesNotOutdateTheReportOfAWorkingLink() {
    KnownSource.Builder doubled =
        report("a")
            .setSummary(SourceSummary.getDefaultInstance())
            .setReported(NOW - HOUR)
            .setCarried(CarriedContact.newBuilder().setDataOnly(true));
    Function<PeerState, Optional<String>> asOf =
        state ->
            SourceList.of(
                    base(NOW, doubled),
                    new Stations(List.of(view(state)), Set.of()),
                    any -> List.of())
                .get(0)
                .asOf();

    assertThat(asOf.apply(PeerState.OK)).isEmpty();
    assertThat(asOf.apply(PeerState.OFFLINE)).contains(Documents.time(NOW - HOUR));
  }

  private static PeerView view(PeerState state) {
    return new PeerView("a", state, "", NOW, Optional.empty(), Optional.empty());
  }

  @Test
  void aRetainedBeaconAloneDoesNotMakeAReportCurrent() {
    KnownSource.Builder idle =
        report("a").setSummary(SourceSummary.getDefaultInstance()).setReported(NOW - HOUR);
    Stations unheard = new Stations(List.of(view(PeerState.OK)), Set.of("a"));

    assertThat(SourceList.of(base(NOW, idle), unheard, any -> List.of()).getFirst().asOf())
        .contains(Documents.time(NOW - HOUR));
  }

  @Test
  void aSourceHasTheTimeOfItsVisitAlthoughTheStationsClockIsBehind() {
    long stationMillis = NOW - 24 * HOUR;
    HealthReport health = HealthReport.blank(HybridTime.ofWall(stationMillis)).asCarried();
    Author author = new Author(Bytes.ofHex("0000000000aa"));
    Optional<Peer> peer =
        Optional.of(new Peer(author, "a", Bytes.EMPTY, 1, 1, Optional.of(health), NOW, false));
    PeerView station = new PeerView("a", PeerState.OFFLINE, "", NOW, peer, Optional.empty());
    KnownSource.Builder carried = report("a").setCarried(CarriedContact.getDefaultInstance());
    LongFunction<Optional<String>> asOf =
        millis ->
            SourceList.of(
                    base(NOW, carried.setReported(millis)),
                    new Stations(List.of(station), Set.of()),
                    any -> List.of())
                .get(0)
                .asOf();

    assertThat(asOf.apply(stationMillis)).contains(Documents.time(NOW));
    assertThat(asOf.apply(stationMillis - 5 * HOUR))
        .as("of an earlier visit")
        .contains(Documents.time(stationMillis - 5 * HOUR));
  }

  @Test
  void aStationNamesTheCarriersOfItsSource() {
    List<Carriers.Loaded> carriers =
        List.of(
            new Carriers.Loaded(Optional.empty(), NOW, false),
            new Carriers.Loaded(Optional.of("van-1"), NOW, true));
    assertThat(SourceList.of(station(false, 1), Stations.NONE, name -> carriers))
        .extracting(SourceRow::text)
        .containsExactly("on van-1 and partly on a USB drive");
  }

  private static KnownSource.Builder lost(
      FileLoss.Cause cause, long files, long earliest, long latest) {
    return report("a")
        .setSummary(
            SourceSummary.newBuilder()
                .addLosses(
                    FileLoss.newBuilder()
                        .setCause(cause)
                        .setFiles(files)
                        .setEarliest(earliest)
                        .setLatest(latest)));
  }

  private static SourceRow rowOf(CollectStatus status) {
    return SourceList.of(status, Stations.NONE, name -> List.of()).get(0);
  }

  private static CollectStatus acknowledge(CollectStatus status, String extent) {
    return status.withLedger(
        Set.of("a"), Map.of(status.losses().get(0), LossExtent.parse(extent).orElseThrow()));
  }

  @Test
  void theCountOfARestoredStationIsAnUpperBound() {
    KnownSource.Builder source = lost(FileLoss.Cause.DELETED, 5, 60, 120).setFoundFiles(2);
    assertThat(MessageCatalog.of(base(NOW, source).problems("/data").get(0)))
        .contains("lost 3 files")
        .doesNotContain("restored");

    source.getSummaryBuilder().getLossesBuilder(0).setEstimated(true);

    assertThat(rowOf(base(NOW, source)).text()).contains("up to 3 files lost");
    assertThat(MessageCatalog.of(base(NOW, source).problems("/data").get(0)))
        .contains("lost up to 3 files", "a was restored");
  }

  @ParameterizedTest
  @EnumSource(names = {"DELETED", "RESTORED", "FORMER_DISK"})
  void aLossIsAProblemUntilItIsAcknowledgedAndItsNumberStays(FileLoss.Cause cause) {
    CollectStatus status = base(NOW, lost(cause, 17, Long.MIN_VALUE, Long.MAX_VALUE));
    Reason problem = status.problems("/data").get(0);
    assertThat(MessageCatalog.of(problem)).contains("17 files", problem.text("period"));
    assertThat(MessageCatalog.of(problem, "command")).startsWith("echofield ack a camera-");
    assertThat(rowOf(status).problems()).containsExactly(problem.code().word());
    assertThat(status.readings()).isEmpty();

    CollectStatus ended = acknowledge(status, problem.text("extent"));
    assertThat(ended.problems("/data")).isEmpty();
    assertThat(rowOf(ended).problems()).isEmpty();
    assertThat(rowOf(ended).lostFiles()).contains(17L);
    assertThat(rowOf(ended).text()).startsWith("17 files").doesNotContain("up to date");
    assertThat(SourceMetrics.of(ended)).containsPattern("lost_files.*camera.* 17");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "one more, 18, 0, 100, 200, 1",
    "fewer, 5, 0, 100, 150, 0",
    "some have arrived, 17, 3, 100, 200, 0",
    "the further ones have arrived, 20, 3, 100, 300, 0",
    "reinstalled, 2, 0, 300, 300, 1",
    "reinstalled and as many, 17, 0, 300, 400, 1",
    "reinstalled without a clock, 2, 0, 5, 5, 1"
  })
  void onlyAFurtherLossRaisesTheProblemAgain(
      String change, long files, long found, long earliest, long latest, int problems) {
    CollectStatus status =
        base(NOW, lost(FileLoss.Cause.DELETED, files, earliest, latest).setFoundFiles(found));
    assertThat(acknowledge(status, "17,17,100,200").problems("/data")).as(change).hasSize(problems);
    assertThat(rowOf(status).lostFiles()).contains(files - found);
  }

  @Test
  void aCountIsProvisionalWhileTheBaseIsOutOfStep() {
    CollectStatus status =
        base(NOW, lost(FileLoss.Cause.FORMER_DISK, 17, 1, 2).setHold(CollectHold.OUT_OF_STEP));
    assertThat(status.problems("/data")).isEmpty();
    assertThat(rowOf(status).lostFiles()).contains(0L);
    assertThat(rowOf(status).text()).contains("17 files may be missing", "unconfirmed");

    KnownSource.Builder refused =
        lost(FileLoss.Cause.FORMER_DISK, 17, 1, 2).setHold(CollectHold.QUOTA_REACHED);
    refused.getSummaryBuilder().setHold(CollectHold.OUT_OF_STEP);
    assertThat(rowOf(base(NOW, refused)).problems()).containsExactly("collect-quota");
  }

  @Test
  void aGrowingLossRaisesOneAlertADayAndOneAfterEachAcknowledgement(@TempDir Path folder) {
    List<String> alerts = new ArrayList<>();
    Consumer<CollectStatus> restartAndRaise =
        status -> new LossAlerts(folder.resolve("alerts")).raise(status, alerts::add);
    for (int hour = 1; hour <= 30; hour++) {
      restartAndRaise.accept(base(NOW + hour * HOUR, lost(FileLoss.Cause.DELETED, hour, 1, hour)));
    }
    assertThat(alerts).hasSize(2);

    for (int hour = 31; hour <= 35; hour++) {
      restartAndRaise.accept(
          acknowledge(
              base(NOW + hour * HOUR, lost(FileLoss.Cause.DELETED, hour, 1, hour)), "30,30,1,30"));
    }
    assertThat(alerts).hasSize(3);
  }

  @Test
  void filesThatStayBehindAreNamed() {
    KnownSource.Builder source =
        report("a", SourceFault.Kind.UNSENDABLE).setHold(CollectHold.QUOTA_REACHED);
    source.getSummaryBuilder().setTooLarge("big\n.mp4");
    assertThat(rowOf(base(NOW, source)).text()).contains("big?.mp4", "/mnt/my disk");
    assertThat(MessageCatalog.of(base(NOW, source).problems("/data").get(0))).contains("big?.mp4");
  }

  @Test
  void aRemovedStationIsNotSending() {
    assertThat(rowOf(station(false, 1).withLedger(Set.of("base"), Map.of())).text())
        .isEqualTo("removed from the swarm");
  }

  @Test
  void aRemovedStationKeepsItsLastRowWithoutProblems() {
    KnownSource.Builder last = lost(FileLoss.Cause.DELETED, 2, 1, 2);
    last.getSummaryBuilder()
        .setWaitingFiles(3)
        .addFaults(SourceFaults.of(SourceFault.Kind.LATE, 1, ""));
    KnownSource.Builder removed =
        KnownSource.newBuilder()
            .setStation(last.getStation())
            .setSource(last.getSource())
            .setRetired(true)
            .setAtRemoval(last);
    CollectStatus status = base(NOW + HOUR, removed).withLedger(Set.of("base"), Map.of());

    SourceRow row = rowOf(status);
    assertThat(row.isRemoved()).isTrue();
    assertThat(row.waitingFiles()).contains(3L);
    assertThat(row.lostFiles()).contains(2L);
    assertThat(row.asOf()).isPresent();
    assertThat(row.problems()).isEmpty();
    assertThat(status.problems("/data")).isEmpty();

    CollectStatus replaced = status.withLedger(Set.of("base", last.getStation()), Map.of());
    assertThat(SourceList.of(replaced, Stations.NONE, name -> List.of())).isEmpty();
  }

  @Test
  void droppedMessagesStayInTheRowAlsoForThirtyDaysAfterARemoval() {
    KnownSource.Builder source = report("van", SourceFault.Kind.DROPPED);
    source.getSummaryBuilder().clearWaitingFiles().getMessagesBuilder().setDropped(16);
    LongFunction<List<String>> texts =
        days ->
            SourceList.of(base(NOW + days * 24 * HOUR, source), Stations.NONE, name -> List.of())
                .stream()
                .map(SourceRow::text)
                .toList();
    assertThat(texts.apply(99)).containsExactly("nothing waits; dropped 16 messages");

    source.setRetired(true).getSummaryBuilder().clearFaults();
    assertThat(texts.apply(29))
        .containsExactly("the source was removed or renamed; dropped 16 messages");
    assertThat(texts.apply(30)).isEmpty();
  }
}
