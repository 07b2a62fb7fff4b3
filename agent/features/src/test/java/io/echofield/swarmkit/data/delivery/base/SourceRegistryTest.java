package io.echofield.swarmkit.data.delivery.base;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry.Recency;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.CountedLoss;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSources;
import io.echofield.swarmkit.wire.collect.ReportOrder;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.Unreturned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceRegistryTest {
  private static final SourceKey KEY = new SourceKey("station", "camera");
  private final SourceRegistry registry =
      new SourceRegistry(KnownSources.getDefaultInstance(), () -> 1_000);

  private static SourceReport.Builder lost(long files) {
    return SourceReport.newBuilder()
        .addAllLostHashes(LongStream.range(Math.max(0, files - 200), files).boxed().toList())
        .setSummary(
            SourceSummary.newBuilder()
                .addLosses(FileLoss.newBuilder().setCause(FileLoss.Cause.DELETED).setFiles(files)));
  }

  private static Parcel loadedAt(long millis) {
    Author author = new Author(Bytes.copyOf(new byte[Author.BYTES]));
    return new Parcel(author, author, "collect/camera", 0, 0, 0, Bytes.EMPTY, millis);
  }

  @CanIgnoreReturnValue
  private KnownSource carry(SourceReport.Builder report, long loadedMillis) {
    assertThat(
            registry.recordCarriedReport(
                KEY,
                loadedAt(loadedMillis),
                CollectNote.newBuilder().setSerial(loadedMillis).setReport(report).build()))
        .isNotEqualTo(Recency.IGNORED);
    return registry.get(KEY);
  }

  @Test
  void carriedDataIsToldApartFromACarriedReport() {
    Author station = loadedAt(0).origin();
    assertThat(registry.recordReport(KEY, lost(0).build(), /* isFresh= */ true)).isTrue();
    registry.oweReceipt(KEY, station);
    assertThat(registry.get(KEY).getCarried().getDataOnly()).isTrue();

    carry(lost(0), 1);
    registry.oweReceipt(KEY, station);
    assertThat(registry.get(KEY).getCarried().getDataOnly()).isFalse();
  }

  @Test
  void foundFilesCountOnceAndOutlastTheirList() {
    carry(lost(3), 1);
    registry.recordFound(KEY, Set.of(0L, 1L, 77L));
    registry.recordFound(KEY, Set.of(1L));
    assertThat(carry(lost(3).clearLostHashes(), 2).getFoundFiles()).isEqualTo(2);
    carry(lost(500), 3);
    registry.recordFound(KEY, Set.of(499L));
    assertThat(registry.get(KEY).getFoundFiles()).isEqualTo(3);
  }

  @Test
  void foundFilesHideNoLossOfARestoredStation() {
    carry(lost(2), 1);
    registry.recordFound(KEY, Set.of(0L, 1L));
    assertThat(carry(lost(1).setLostHashes(0, 9), 2).getFoundFiles()).isZero();
  }

  @Test
  void onlyALaterReportTakesBackALossOrAMismatch() {
    carry(lost(3), 20);
    registry.recordOutOfStep(KEY);
    KnownSource known = carry(lost(1), 10);
    assertThat(known.getSummary().getLosses(0).getFiles()).isEqualTo(3);
    assertThat(known.getHold()).isEqualTo(CollectHold.OUT_OF_STEP);
    known = carry(lost(1), 30);
    assertThat(known.getSummary().getLosses(0).getFiles()).isOne();
    assertThat(known.getHold()).isEqualTo(CollectHold.NOT_HELD);
  }

  @Test
  void anUntrustedSummaryIsBounded() {
    SourceReport.Builder report = lost(200).addLostHashes(200);
    report
        .getSummaryBuilder()
        .setTooLarge("\n".repeat(999))
        .setHold(CollectHold.OUT_OF_STEP)
        .addLosses(
            FileLoss.newBuilder()
                .setCause(FileLoss.Cause.DELETED)
                .setFiles(Long.MAX_VALUE)
                .setEarliest(-1)
                .setLatest(-2));
    KnownSource known = carry(report, 1);
    assertThat(known.getLostHashesCount()).isEqualTo(200);
    assertThat(known.getSummary())
        .isEqualTo(
            SourceSummary.newBuilder()
                .setTooLarge(SourceFaults.printable("?".repeat(999)))
                .addLosses(
                    FileLoss.newBuilder().setCause(FileLoss.Cause.DELETED).setFiles(1L << 40))
                .build());
  }

  @Test
  void eachNewLossIsSavedImmediately(@TempDir Path folder) throws IOException {
    Path path = Files.writeString(folder.resolve("sources"), "damaged");
    assertThat(RegistryFile.load(path).getSourcesList()).isEmpty();
    try (RegistryFile file = new RegistryFile(path)) {
      for (int files = 1; files <= 3; files++) {
        assertThat(file.registry().recordReport(KEY, lost(files).build(), true)).isTrue();
        file.registry().saveIfUrgent();
        assertThat(RegistryFile.load(path).getSources(0).getLostHashesCount()).isEqualTo(files);
      }
    }
  }

  @Test
  void whatACarrierBringsIsSavedBeforeItLeaves() {
    List<Long> savedBacklogs = new ArrayList<>();
    registry.setSaver(() -> savedBacklogs.add(registry.get(KEY).getSummary().getWaitingFiles()));
    SourceReport.Builder report = SourceReport.newBuilder();
    report.getSummaryBuilder().setWaitingFiles(3).getMessagesBuilder().setEnd(3);
    List<Runnable> steps =
        List.of(
            () -> carry(report, 1),
            () -> registry.oweReceipt(KEY, loadedAt(1).origin()),
            () -> registry.oweReceipt(KEY, loadedAt(1).origin()),
            () -> registry.recordCarriedPiece(KEY, 1, summary -> summary.setWaitingFiles(2)),
            () -> registry.recordPublished(KEY, 3, true));

    for (Runnable step : steps) {
      step.run();
      registry.saveIfUrgent();
    }

    assertThat(savedBacklogs).as("the repeated step saves nothing").containsExactly(3L, 3L, 2L, 0L);
  }

  @Test
  @Needs.Time
  void aNewSourceAndItsBacklogAreSavedLongBeforeTheMinuteEnds(@TempDir Path folder) {
    Path path = folder.resolve("sources");
    try (RegistryFile file = new RegistryFile(path)) {
      assertThat(file.registry().recordReport(new SourceKey("a", "b"), lost(1).build(), true))
          .isTrue();
      file.registry().saveIfUrgent();
      for (long files : List.of(0L, 4L, 5L)) {
        SourceReport.Builder report = SourceReport.newBuilder();
        report.getSummaryBuilder().setWaitingFiles(files);
        assertThat(file.registry().recordReport(KEY, report.build(), true)).isTrue();

        await().until(() -> RegistryFile.load(path).getSourcesList().equals(file.registry().all()));
      }
    }
  }

  @Test
  void aLateCarrierWithAWrongClockTakesBackNoLoss() {
    long future = 5_000;
    carry(lost(2).setOrder(order(2, 7)), future);
    for (int number : List.of(0, 1)) {
      SourceReport.Builder late = lost(1).setOrder(order(number, 7)).setAwaitsReceipt(true);
      CollectNote note = CollectNote.newBuilder().setReport(late).build();
      assertThat(registry.recordCarriedReport(KEY, loadedAt(future), note))
          .isEqualTo(Recency.IGNORED);
      assertThat(registry.get(KEY).getSummary().getLosses(0).getFiles()).isEqualTo(2);
    }
  }

  @Test
  void linkReportsThatACarrierHasOvertakenAddNoLoss() {
    carry(lost(2).setOrder(order(2, 7)), 20);
    SourceReport late = lost(1).setLinkOrder(order(1, 7)).build();
    assertThat(registry.recordReport(KEY, late, true)).isTrue();
    assertThat(registry.recordReport(KEY, late, true)).isTrue();
    assertThat(toldFiles()).isEqualTo(2);

    carry(lost(3).setOrder(order(4, 7)), 30);
    assertThat(toldFiles()).isEqualTo(3);
  }

  @Test
  void aLateReportFromBeforeAnUpgradeLeavesTheOrderOfTheOthers() {
    carry(lost(2).setOrder(order(2, 7)), 20);

    assertThat(carry(lost(0), 10).getOrder()).isEqualTo(order(2, 7));
  }

  @Test
  void aRemovedSourceKeepsItsLossesEvenIfOnlyItsLastReportHasThem() {
    registry.retire(KEY, lost(2).build(), Optional.empty());
    registry.retire(KEY, SourceReport.getDefaultInstance(), Optional.empty());
    assertThat(registry.get(KEY).getRetired()).isTrue();
    assertThat(registry.get(KEY).getLostHashesCount()).isEqualTo(2);
    assertThat(registry.get(KEY).getSummary().getLosses(0).getFiles()).isEqualTo(2);

    assertThat(carry(lost(2), 1).getRetired()).as("it is added again").isFalse();
  }

  @Test
  void aRemovedSourceKeepsItsDroppedMessagesEvenIfOnlyItsLastReportHasThem() {
    SourceReport.Builder running = SourceReport.newBuilder();
    running.getSummaryBuilder().getMessagesBuilder().setDropped(3);
    carry(running, 1);
    SourceReport.Builder last = SourceReport.newBuilder().setRetired(true);
    registry.retire(KEY, last.build(), Optional.empty());
    assertThat(registry.get(KEY).getSummary().getMessages().getDropped()).isEqualTo(3);

    last.getFinalMessagesBuilder().setDropped(16);
    registry.retire(KEY, last.build(), Optional.empty());
    assertThat(registry.get(KEY).getSummary().getMessages().getDropped()).isEqualTo(16);
  }

  private long droppedAfter(long... reports) {
    for (long dropped : reports) {
      SourceReport.Builder report = SourceReport.newBuilder();
      report.getSummaryBuilder().getMessagesBuilder().setDropped(dropped);
      assertThat(registry.recordReport(KEY, report.build(), true)).isTrue();
    }
    return registry.get(KEY).getSummary().getMessages().getDropped()
        + registry.get(KEY).getForgottenDrops();
  }

  @Test
  void droppedMessagesOutliveTheStationsMemoryAndCountOnce() {
    assertThat(droppedAfter(10, 4, 2, 12)).as("after late reports").isEqualTo(12);
    assertThat(droppedAfter(5, 5, 20)).as("after a restore").isEqualTo(27);
    registry.onStationRemoved(KEY);
    assertThat(droppedAfter(20)).as("after it has joined again").isEqualTo(27);
    registry.onStationRemoved(KEY);
    assertThat(droppedAfter(0, 1)).as("after a reinstallation").isEqualTo(28);
  }

  @Test
  void removedSourcesLeaveRoomForANewOne() {
    for (int i = 0; i < 4 * SourceKey.PER_STATION_MAX; i++) {
      registry.retire(new SourceKey("station", "old-" + i), lost(1).build(), Optional.empty());
    }

    assertThat(registry.recordReport(KEY, SourceReport.getDefaultInstance(), true)).isTrue();
  }

  @Test
  void aRemovedSourceWithALossOutlastsThoseWithout() {
    registry.retire(KEY, lost(1).build(), Optional.empty());
    SourceReport.Builder ofMessages = SourceReport.newBuilder();
    ofMessages.getSummaryBuilder().getMessagesBuilder().setEnd(1);
    for (int i = 0; i < 4 * SourceKey.PER_STATION_MAX; i++) {
      SourceKey other = new SourceKey("station", "old-" + i);
      assertThat(registry.recordReport(other, ofMessages.build(), true)).isTrue();
      registry.retire(other, SourceReport.getDefaultInstance(), Optional.empty());
    }

    assertThat(registry.get(KEY).getSummary().getLossesCount()).isOne();
  }

  @Test
  void aReinstalledStationTakesNoLossBack() {
    carry(lost(3), 1);
    registry.recordFound(KEY, Set.of(0L));

    KnownSource known = carry(SourceReport.newBuilder(), 2);

    assertThat(known.getSummary().getLosses(0).getFiles()).isEqualTo(3);
    assertThat(known.getFoundFiles()).isOne();
    assertThat(carry(lost(3).clearLostHashes(), 3).getFoundFiles()).as("of new losses").isZero();
  }

  @Test
  void aStationThatIsRemovedAndJoinsAgainTakesNoLossBack() {
    carry(restored(7, 5), 1);
    registry.onStationRemoved(KEY);
    registry.onStationRemoved(KEY);
    assertThat(registry.get(KEY).getRetired()).isTrue();

    carry(restored(7, 5), 2);
    assertThat(toldFiles()).as("the same installation").isEqualTo(5);
    registry.onStationRemoved(KEY);
    carry(restored(8, 1), 3);
    assertThat(toldFiles()).as("a new one").isEqualTo(6);
  }

  @Test
  void aRemovedStationsRecordIsKeptForARescueButNotForItsSuccessor() {
    SourceReport.Builder report = SourceReport.newBuilder();
    report.getSummaryBuilder().setWaitingFiles(3);
    KnownSource last = carry(report, 1);
    registry.onStationRemoved(KEY);
    registry.onStationRemoved(KEY);
    assertThat(registry.get(KEY).getAtRemoval()).isEqualTo(last);
    assertThat(registry.get(KEY).hasCarried()).as("no receipt is owed").isFalse();

    registry.onRescue(KEY);
    assertThat(registry.get(KEY)).isEqualTo(last);

    registry.onStationRemoved(KEY);
    assertThat(carry(SourceReport.newBuilder(), 2).hasAtRemoval()).isFalse();
  }

  @Test
  void nothingStaysOfARemovedStationWithoutData() {
    carry(SourceReport.newBuilder(), 1);
    registry.onStationRemoved(KEY);

    assertThat(registry.all()).isEmpty();
  }

  private static SourceReport.Builder restored(long record, long files) {
    SourceReport.Builder report = SourceReport.newBuilder();
    report
        .getSummaryBuilder()
        .addLossesBuilder()
        .setCause(FileLoss.Cause.RESTORED)
        .setFiles(files)
        .setRecord(record);
    return report;
  }

  private long toldFiles() {
    return ToldLosses.of(registry.get(KEY)).stream()
        .mapToLong(told -> told.getLoss().getFiles())
        .sum();
  }

  @Test
  void thePeriodIncludesTheReceiversOwnCountEvenIfThatIsLower() {
    SourceReport.Builder report = restored(7, 5);
    report.getSummaryBuilder().getLossesBuilder(0).setEarliest(10).setLatest(20);
    carry(report, 1);
    FileLoss.Builder own =
        FileLoss.newBuilder().setCause(FileLoss.Cause.FORMER_DISK).setFiles(2).setEarliest(15);

    registry.recordUnreturned(KEY, Unreturned.newBuilder().setLoss(own.setLatest(20)).build());
    assertThat(ToldLosses.of(registry.get(KEY)))
        .extracting(CountedLoss::getLoss)
        .containsExactly(report.getSummary().getLosses(0));

    registry.recordUnreturned(KEY, Unreturned.newBuilder().setLoss(own.setLatest(30)).build());
    assertThat(ToldLosses.of(registry.get(KEY)))
        .extracting(CountedLoss::getLoss)
        .containsExactly(
            report.getSummary().getLosses(0).toBuilder().setLatest(30).setEstimated(true).build());
  }

  @Test
  void reportsOfTwoInstallationsCountOnceInAnyOrder() {
    SplittableRandom random = new SplittableRandom(1);
    long[] most = new long[2];
    for (int i = 0; i < 200; i++) {
      int record = random.nextInt(2);
      int files = random.nextInt(2 + i);
      most[record] = Math.max(most[record], files);
      assertThat(registry.recordReport(KEY, restored(1 + record, files).build(), true)).isTrue();
      assertThat(toldFiles()).isEqualTo(most[0] + most[1]);
    }
  }

  @Test
  void aRetractionAppliesAlthoughItsFirstReportSeemsOutdated() {
    SourceReport.Builder retracting = SourceReport.newBuilder();
    retracting.getSummaryBuilder().getRetractionBuilder().setRecord(7).setNumber(1);
    carry(restored(7, 5), 20);
    carry(retracting, 10);
    assertThat(toldFiles()).isEqualTo(5);

    carry(retracting, 30);
    assertThat(toldFiles()).isZero();
  }

  private static ReportOrder order(long number, long... runs) {
    return ReportOrder.newBuilder()
        .addAllRuns(LongStream.of(runs).boxed().toList())
        .setNumber(number)
        .build();
  }

  @Test
  void aLaterReportAppliesWhateverItsClockAndSoDoesThatOfARestoredStation() {
    carry(lost(3).setOrder(order(5, 7)), 20);

    assertThat(carry(lost(2).setOrder(order(0, 7, 8)), 10).getLostHashesCount()).isEqualTo(2);
    assertThat(carry(lost(1).setOrder(order(0, 7, 9)), 5_000).getLostHashesCount()).isOne();
  }

  @Test
  void aLateReportDoesNotMakeALostFileWaitAgain() {
    KnownSource latest = carry(lost(1).setOrder(order(0, 7, 8)), 20);
    SourceReport.Builder late = lost(0).setOrder(order(5, 7)).setAwaitsReceipt(true);
    late.getSummaryBuilder().setWaitingFiles(1);
    CollectNote note = CollectNote.newBuilder().setSerial(20).setReport(late).build();

    assertThat(registry.recordCarriedReport(KEY, loadedAt(10), note)).isEqualTo(Recency.IGNORED);
    assertThat(registry.recordCarriedReport(KEY, loadedAt(5_000), note)).isEqualTo(Recency.IGNORED);

    assertThat(registry.get(KEY)).isEqualTo(latest);
  }
}
