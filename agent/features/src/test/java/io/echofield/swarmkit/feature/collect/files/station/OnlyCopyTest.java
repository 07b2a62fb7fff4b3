package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.carry.parcel.RecordingCargo;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedCarrier;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parcels that the base cannot store in their turn, and what its row says of them. */
@Needs.Time
@Gate
class OnlyCopyTest {
  @TempDir Path folder;
  private CarrySimulation sim;
  private CarryStation station;
  private SimulatedCarrier drive;
  private SimulatedCarrier other;

  @BeforeEach
  void createSwarm() throws IOException {
    sim = new CarrySimulation(folder, 1);
    station = sim.stations.get(0);
    drive = sim.carriers.get(2);
    other = sim.carriers.get(3);
  }

  private void write(String... paths) {
    for (String path : paths) {
      station.write(path, sim.randomBytes(2_000));
    }
  }

  /** Writes a file that is fixed in three pieces. */
  private void writeFilm() throws IOException {
    station.write("film", sim.randomBytes(700_000));
    sim.pass(60);
    for (long start = 0; start < 3; start++) {
      assertThat(station.sender.pack(sim.base.self.author(), start, 0)).isPresent();
    }
  }

  private List<String> atHome() {
    return sim.base.collected.files().keySet().stream()
        .filter(path -> path.startsWith(station.pathAtBase("")))
        .map(TreePaths::name)
        .sorted()
        .toList();
  }

  private KnownSource row() {
    return sim.base.receivedSources().get(0);
  }

  static List<Deletion> timedRules() {
    return List.of(Deletion.DAILY, Deletion.after(3_600_000));
  }

  /** Brings a picture of two days ago home. */
  private void deliver(Deletion rule) throws IOException {
    sim = new CarrySimulation(folder.resolve("timed"), 1, rule);
    station = sim.stations.get(1);
    drive = sim.carriers.get(2);
    other = sim.carriers.get(3);
    write("a");
    sim.pass(60);
    sim.pass(48 * 3_600);
    sim.drive(drive, station, sim.base);
    assertThat(atHome()).containsExactly("a");
  }

  private void deliverAndConfirm(Deletion rule) throws IOException {
    deliver(rule);
    sim.drive(drive, station);
    sim.pass(48 * 3_600);
  }

  @ParameterizedTest
  @MethodSource("timedRules")
  void aDueFileWaitsForASecondCarriedReceipt(Deletion rule) throws IOException {
    deliverAndConfirm(rule);
    assertThat(station.folder.files()).containsOnlyKeys("a");

    sim.drive(drive, sim.base, station);
    assertThat(station.folder.files()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("timedRules")
  void aFullDiskDoesNotWaitForItEvenAfterARestart(Deletion rule) throws IOException {
    deliverAndConfirm(rule);
    station.stop(false);
    station.disks.isFull = () -> true;
    for (int minute = 0; minute < 3; minute++) {
      sim.pass(60);
    }

    assertThat(station.folder.files()).isEmpty();
  }

  @Test
  void carriersThatLeftTheBaseTogetherBringOneReceipt() throws IOException {
    deliver(Deletion.DAILY);
    write("b");
    sim.drive(other, station, sim.base);
    sim.drive(drive, station);
    sim.pass(48 * 3_600);
    sim.drive(other, station);

    assertThat(station.folder.files()).containsOnlyKeys("a", "b");
  }

  @Test
  void carriersThatTakeTurnsStillLetFilesGo() throws IOException {
    deliver(Deletion.DAILY);
    for (int visit = 0; visit < 4; visit++) {
      write("new-" + visit);
      sim.pass(48 * 3_600);
      sim.drive(visit % 2 == 0 ? other : drive, station, sim.base);
    }

    assertThat(station.folder.files()).doesNotContainKey("a");
  }

  @ParameterizedTest
  @MethodSource("timedRules")
  void aFileReachesTheSuccessorOfABaseWhoseLastReceiptWasUnderWay(Deletion rule)
      throws IOException {
    deliverAndConfirm(rule);
    sim.replaceBase();
    sim.pass(60);
    assertThat(atHome()).isEmpty();

    sim.drive(drive, sim.base, station, sim.base, station, sim.base);
    assertThat(atHome()).containsExactly("a");
  }

  @Test
  void aSkippedPieceWaitsUntilALateDriveBringsIt() throws IOException {
    station.write("a", sim.randomBytes(1));
    sim.drive(drive, station);
    station.remove("a");
    write("b");
    sim.drive(other, station, sim.base);
    assertThat(row().getSummary().getWaitingFiles()).isOne();
    assertThat(row().getSummary().getWaitingBytes()).isOne();
    assertThat(row().getArrivedFiles()).isOne();
    sim.drive(drive, sim.base);
    assertThat(atHome()).containsExactly("a", "b");
    assertThat(row().getSummary().getWaitingFiles()).isZero();
    assertThat(row().getHold()).isEqualTo(CollectHold.NOT_HELD);
  }

  @ParameterizedTest
  @CsvSource({"removed, 1", "overwritten, 1", "renamed, 1", "removed, 3"})
  void aChangedFileKeepsNoOtherOffTheNextCarrier(String change, int carrier) throws IOException {
    write("a", "b", "c");
    sim.drive(drive, station);
    switch (change) {
      case "removed" -> station.remove("b");
      case "overwritten" -> write("b");
      default -> {
        station.folder.move("b", "b.1");
        station.announce("b");
        station.announce("b.1");
      }
    }

    sim.drive(sim.carriers.get(carrier), station, sim.base);

    assertThat(atHome()).contains("a", "c");
    assertThat(atHome()).hasSize(change.equals("removed") ? 2 : 3);
  }

  @Test
  void theStationLeavesTheOnlyCopyOnADriveThatReturnsFirst() throws IOException {
    write("a", "b");
    sim.drive(drive, station);
    station.remove("a");
    sim.drive(other, station, sim.base, station);
    sim.drive(drive, station, station, sim.base);
    assertThat(atHome()).containsExactly("a", "b");
    assertThat(row().getFoundFiles()).isOne();
  }

  @Test
  void aLateDriveCompletesAFileWhoseBeginningHadArrived() throws IOException {
    writeFilm();
    other.setLimit(600_000);
    sim.drive(other, station, sim.base);
    sim.drive(drive, station);
    station.remove("film");
    sim.drive(other, station, sim.base);
    assertThat(atHome()).isEmpty();
    sim.drive(drive, sim.base);
    assertThat(atHome()).containsExactly("film");
  }

  @ParameterizedTest
  @CsvSource({"0,false", "0,true", "2,false", "2,true"})
  void aNewBaseInheritsWhatWasLoadedForTheFormerOne(int number, boolean returnsFirst)
      throws IOException {
    SimulatedCarrier carrier = sim.carriers.get(number);
    write("a");
    sim.drive(carrier, station, sim.base, station, sim.base);
    write("b");
    sim.drive(carrier, station);
    station.remove("b");
    sim.replaceBase();
    if (returnsFirst) {
      carrier.roster().syncWith(sim.base.self.roster);
      sim.drive(carrier, station);
    }
    sim.drive(carrier, sim.base);
    assertThat(atHome()).containsExactly("b");
    assertThat(row().getHold())
        .isEqualTo(returnsFirst ? CollectHold.NOT_HELD : CollectHold.OUT_OF_STEP);
  }

  @Test
  void aRestoredBaseStoresTheFirstDriveAndIsOutOfStepUntilAReportFits() throws IOException {
    write("a");
    sim.drive(drive, station, sim.base);
    write("b");
    sim.base.collected.erase();
    sim.drive(drive, station, sim.base);
    assertThat(atHome()).containsExactly("b");
    assertThat(row().getHold()).isEqualTo(CollectHold.OUT_OF_STEP);
    sim.drive(drive, station, sim.base);
    assertThat(row().getHold()).isEqualTo(CollectHold.NOT_HELD);
  }

  @Test
  void aRestoredStationNeitherErasesNorReliesOnItsEarlierParcels() throws IOException {
    for (String path : List.of("a", "b", "c")) {
      write(path);
      sim.drive(other, station);
      if (!path.equals("c")) {
        sim.drive(other, sim.base);
      }
    }
    station.remove("c");
    station.stop(false);
    station.state.erase();
    for (String path : List.of("d", "e", "f")) {
      write(path);
      sim.drive(other, station);
    }
    sim.drive(other, sim.base);
    assertThat(atHome()).containsExactly("a", "b", "c", "d", "e", "f");
    assertThat(row().getHold()).isEqualTo(CollectHold.OUT_OF_STEP);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFileAboveTheQuotaStaysOnTheDriveWhileOthersPass(boolean split) throws IOException {
    sim.base.quotaBytes = Optional.of(500_000L);
    if (split) {
      writeFilm();
    } else {
      station.write("film", sim.randomBytes(700_000));
    }
    write("a");
    sim.drive(drive, station, sim.base);
    assertThat(atHome()).containsExactly("a");
    assertThat(row().getHold()).isEqualTo(CollectHold.QUOTA_REACHED);
    assertThat(row().getSummary().getWaitingBytes()).isEqualTo(700_000);
    PieceReceipt receipt =
        CollectNote.parseFrom(sim.base.streams.carriedReceipt(row()).orElseThrow().toArray())
            .getReceipt();
    assertThat(receipt.getFailuresList())
        .isNotEmpty()
        .allMatch(failure -> failure.getRefused() && !failure.getRefusal().isEmpty());
    station.remove("film");
    write("b");
    sim.drive(drive, station, sim.base, station, sim.base);
    assertThat(atHome()).containsExactly("a", "b");
    sim.base.quotaBytes = Optional.empty();
    sim.drive(drive, sim.base);
    assertThat(atHome()).containsExactly("a", "b", "film");
    assertThat(row().getHold()).isEqualTo(CollectHold.NOT_HELD);
    assertThat(drive.usedBytes()).isLessThan(2_000);
  }

  @Test
  void copiesOfARefusedFileDoNotPileUpAfterAnotherLoss() throws IOException {
    write("a");
    sim.drive(other, station);
    station.remove("a");
    sim.base.quotaBytes = Optional.of(250_000L);
    station.write("film", sim.randomBytes(300_000));
    for (int journey = 0; journey < 5; journey++) {
      sim.pass(86_400);
      sim.drive(drive, station, station, sim.base);
      assertThat(drive.usedBytes()).isLessThan(310_000);
    }
  }

  @Test
  void aFixedFileAboveTheQuotaDoesNotBlockALink() throws IOException {
    sim.base.quotaBytes = Optional.of(500_000L);
    writeFilm();
    write("a");
    sim.drive(drive, station);
    station.linkUp = true;
    for (int step = 0; step < 50; step++) {
      sim.pass(1);
      sim.link.deliverNext();
    }
    assertThat(atHome()).containsExactly("a");
  }

  @Test
  void aRemovedSourceIsForgottenOnlyAfterItsLastParcels() throws IOException {
    writeFilm();
    other.setLimit(600_000);
    sim.drive(other, station, sim.base, station);
    sim.drive(drive, station);
    station.self.cargoes.clear();
    RecordingCargo.sendStatus(
        station.self,
        SourceKind.FILES.heading(sim.base.self.author(), "camera"),
        ProtoBytes.encode(
            CollectNote.newBuilder()
                .setReport(SourceReport.newBuilder().setRetired(true))
                .build()));
    sim.drive(drive, station, sim.base);
    assertThat(atHome()).containsExactly("film");
    assertThat(sim.base.receivedSources()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"-10, 1", "10, 0"})
  void aLateCarrierRemovesNoSourceThatHasReportedSince(long secondsAfterReport, int rows)
      throws IOException {
    write("a");
    sim.drive(drive, station, sim.base);
    SourceKey key = SourceKey.of(row());
    long loadedMillis = row().getReported() + 1_000 * secondsAfterReport;
    sim.pass(60);

    Parcel last =
        new Parcel(
            station.self.author(),
            sim.base.self.author(),
            "collect/camera",
            0,
            0,
            0,
            Bytes.EMPTY,
            loadedMillis);
    sim.base.streams.onCarriedReport(
        key,
        last,
        CollectNote.newBuilder().setReport(SourceReport.newBuilder().setRetired(true)).build());
    sim.base.streams.onUnloadedAll(key);

    assertThat(sim.base.receivedSources()).hasSize(rows);
  }

  @Test
  void latenessEndsWhenAllLateDataHasCome() throws IOException {
    writeFilm();
    sim.pass(200_000);
    other.setLimit(900_000);
    sim.drive(other, station, sim.base);
    assertThat(SourceFaults.kinds(row().getSummary())).contains(SourceFault.Kind.LATE);
    write("unsettled");
    drive.visit(station.self);
    sim.drive(drive, sim.base);
    assertThat(row().getSummary().getWaitingFiles()).isOne();
    assertThat(row().getSummary().getOldestAgeSeconds()).isZero();
    assertThat(SourceFaults.kinds(row().getSummary())).doesNotContain(SourceFault.Kind.LATE);
  }

  @Test
  void aPowerCutDoesNotMakeTheBaseTakeANewPieceForADuplicate() throws IOException {
    for (String path : List.of("a", "b")) {
      write(path);
      sim.drive(drive, station, sim.base);
    }
    sim.base.stop(true);
    station.stop(false);
    station.state.erase();
    write("c");

    sim.drive(other, station, sim.base);

    assertThat(atHome()).containsExactly("a", "b", "c");
  }

  @Test
  void aReceiptFromBeforeARestoreHidesNoPieceThatWasSkippedSince() throws IOException {
    write("a");
    sim.drive(drive, station, sim.base);
    station.remove("a");
    sim.base.collected.erase();
    sim.drive(other, station, sim.base);

    sim.drive(drive, station, station, sim.base);
    assertThat(row().getHold()).isEqualTo(CollectHold.OUT_OF_STEP);

    sim.drive(drive, station, station, sim.base);
    assertThat(row().getHold()).isEqualTo(CollectHold.NOT_HELD);
    assertThat(row().getSummary().getLosses(0).getFiles()).isOne();
  }
}
