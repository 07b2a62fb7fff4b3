package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.carry.parcel.RecordingCargo;
import io.echofield.swarmkit.feature.carry.van.SimulatedVan;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.files.base.SourceInbox;
import io.echofield.swarmkit.feature.collect.files.base.StationQuota;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single stories of collected files on vans. */
@Needs.Time
@Gate
class SourceCargoTest {
  @TempDir Path folder;
  private CarrySimulation sim;
  private CarryAudit audit;
  private CarryStation station;
  private SimulatedVan van;
  private SimulatedVan otherVan;

  @BeforeEach
  void createSwarm() throws IOException {
    sim = new CarrySimulation(folder, 1);
    audit = new CarryAudit(sim);
    station = sim.stations.get(0);
    van = sim.vans.get(0);
    otherVan = sim.vans.get(1);
  }

  private Shipment.Packed pack(long start) throws IOException {
    return station.self.cargoes.get(0).shipments().get(0).pack(start, 1 << 20).orElseThrow();
  }

  private static StreamPosition positionOf(Shipment.Packed packed) throws IOException {
    return PieceFormat.positionOf(PieceOffer.parseFrom(packed.details().toArray()));
  }

  @Test
  void aStopDoesNotEndAsDoneWhileTheStationLacksItsBase() {
    station.lacksBase = true;
    assertThatThrownBy(station.self.cargoes.get(0)::refresh)
        .hasMessageContaining("does not know its base");
  }

  @Test
  void packingSkipsThePiecesThatALinkHasJustDelivered() throws IOException {
    station.write("a", sim.randomBytes(100));
    sim.pass(60);
    Shipment shipment = station.self.cargoes.get(0).shipments().get(0);
    station.linkUp = true;
    station.step();
    for (int note = 0; note < 20; note++) {
      sim.link.deliverNext();
    }
    assertThat(station.stream.chain().confirmed().getNumber()).isOne();
    station.linkUp = false;
    station.write("b", sim.randomBytes(100));
    sim.pass(60);

    Shipment.Packed packed = shipment.pack(0, 1 << 20).orElseThrow();

    assertThat(packed.start()).isOne();
    assertThat(packed.end()).isEqualTo(2);
    assertThat(positionOf(packed).getNumber()).isEqualTo(2);
  }

  @Test
  void twoVansAndAReplayDeliverOnce() throws IOException {
    station.write("a", sim.randomBytes(5_000));
    sim.drive(van, station);
    FileStep replay = van.recordForReplay();
    sim.drive(otherVan, station, sim.base);
    audit.moveFilesAway();
    sim.drive(van, sim.base, station);
    replay.run();
    sim.drive(van, sim.base, station, sim.base, station);
    assertThat(audit.copies()).containsExactly(station.pathAtBase("a"));
    assertThat(station.folder.files()).isEmpty();
  }

  @Test
  void dataThatWasLoadedForALostBaseKeepsItsAge() throws IOException {
    station.write("a", sim.randomBytes(100));
    sim.pass(86_400);
    sim.drive(van, station);
    sim.replaceBase();
    assertThat(station.stream.chain().restartIfReplaced(sim.base.self.author())).isTrue();
    sim.pass(60);
    assertThat(station.stream.summary().getOldestAgeSeconds()).isEqualTo(86_520);
    station.stream.saveClock();
    station.open();
    sim.pass(60);
    assertThat(station.stream.summary().getOldestAgeSeconds()).isEqualTo(86_580);
  }

  @Test
  void dataThatTheBaseMissedKeepsItsAge() throws IOException {
    station.write("a", sim.randomBytes(100));
    sim.pass(86_400);
    sim.drive(van, station);
    station
        .stream
        .receipts()
        .accept(
            sim.base.self.author(),
            PieceReceipt.newBuilder()
                .setPosition(positionOf(pack(0)))
                .addFailures(PieceFailure.newBuilder().setFirst(1).setLast(1))
                .build());
    assertThat(station.stream.chain().confirmed().getNumber()).isEqualTo(1);
    assertThat(station.stream.summary().getOldestAgeSeconds()).isEqualTo(86_460);
  }

  @Test
  void aReceiptOfAnotherMemberDeletesNothing() throws IOException {
    station.write("a", sim.randomBytes(100));
    sim.drive(van, station);
    CollectNote receipt =
        CollectNote.newBuilder()
            .setSerial(station.stream.chain().serial())
            .setReceipt(PieceReceipt.newBuilder().setPosition(positionOf(pack(0))))
            .build();
    CarryStation forger = sim.stations.get(1);
    RecordingCargo.sendStatus(
        forger.self,
        SourceKind.FILES.heading(station.self.author(), "camera"),
        ProtoBytes.encode(receipt));
    sim.drive(van, forger);
    int withReceipt = van.files().size();
    sim.drive(van, station);
    assertThat(van.files()).hasSize(withReceipt - 1);
    assertThat(station.folder.files()).containsOnlyKeys("a");
  }

  @Test
  void aReceiptOfALostBaseThatIsStillAMemberDeletesNothing() throws IOException {
    station.write("a", sim.randomBytes(100));
    sim.drive(van, station, sim.base);
    sim.base = new CarryBase(sim, "base-2");
    van.roster().syncWith(sim.base.self.roster);

    sim.drive(van, station);
    assertThat(station.folder.files()).containsOnlyKeys("a");

    // For the new base the file settles again, and a simulated stop takes no time.
    sim.drive(van, station, sim.base, station, sim.base, station);
    assertThat(audit.copies()).containsExactly(station.pathAtBase("a"));
    assertThat(station.folder.files()).isEmpty();
  }

  @Test
  void aNewBaseWithTheOldFolderStoresTheFirstLoadAndIsOutOfStep() throws IOException {
    station.write("a", sim.randomBytes(100));
    sim.drive(van, station, sim.base, station);
    station.write("a2", sim.randomBytes(100));
    sim.drive(van, station, sim.base, station, sim.base, station);
    StreamPosition restored = station.stream.chain().confirmed();
    sim.replaceBase();
    SourceInbox inbox = new SourceInbox(sim.base.collected, "station-1", "camera");
    var _ =
        inbox.create(new StationQuota(sim.base.collected, "station-1", Optional::empty, sim::now));
    inbox.advanceTo(restored);
    station.write("b", sim.randomBytes(100));

    sim.drive(van, sim.base, station, station, sim.base);
    assertThat(audit.copies()).containsExactly(station.pathAtBase("b"));
    assertThat(sim.base.receivedSources().get(0).getHold()).isEqualTo(CollectHold.OUT_OF_STEP);

    sim.drive(van, station, station, sim.base);
    assertThat(audit.copies()).containsExactly(station.pathAtBase("b"));
    assertThat(sim.base.receivedSources().get(0).getSummary().getWaitingFiles()).isZero();
  }

  @Test
  void aReplayedReceiptNeitherDeletesNorRewinds() throws IOException {
    station.write("a", sim.randomBytes(100));
    sim.drive(van, station, sim.base);
    FileStep replay = van.recordForReplay();
    station.write("b", sim.randomBytes(100));
    sim.drive(van, station, sim.base, station, sim.base, station);
    station.write("a", sim.randomBytes(100));
    replay.run();
    sim.drive(van, station);
    assertThat(station.stream.chain().confirmed().getNumber()).isEqualTo(2);
    assertThat(station.folder.files()).containsOnlyKeys("a");
  }

  @Test
  void eachJourneyDeliversWhileFilesKeepChangingAndTwoVansAlternate() throws IOException {
    Bytes log = Bytes.EMPTY;
    Map<String, Bytes> underWay = Map.of();
    for (int day = 0; day < 10; day++) {
      log = log.concat(sim.randomBytes(2_000));
      Map<String, Bytes> today =
          Map.of(
              "log",
              log,
              "state",
              sim.randomBytes(2_000),
              "picture-" + day,
              sim.randomBytes(2_000));
      new TreeMap<>(today).forEach(station::write);
      sim.drive(sim.vans.get(day % 2), station);
      sim.drive(sim.vans.get(1 - day % 2), sim.base);
      underWay.forEach((path, content) ->
          assertThat(audit.hasArrived(station, path, content)).as(path).isTrue());
      underWay = today;
    }
    assertThat(station.folder.files())
        .containsOnlyKeys("log", "state", "picture-6", "picture-7", "picture-8", "picture-9");
  }

  @Test
  void aGrowingFileThatWasMovedAwayIsSentWholeOnceForEachVan() throws IOException {
    Bytes log = sim.randomBytes(100_000);
    for (int day = 0; day < 12; day++) {
      log = log.concat(sim.randomBytes(100));
      station.write("log", log);
      sim.drive(sim.vans.get(day % 2), station);
      sim.drive(sim.vans.get(1 - day % 2), sim.base);
      if (day == 1) {
        audit.moveFilesAway();
      }
    }
    assertThat(audit.hasArrived(station, "log", log.slice(0, log.size() - 100))).isTrue();
    assertThat(sim.base.receivedSources().get(0).getArrivedBytes()).isLessThan(310_000);
  }

  @Test
  void aFileLargerThanTheVanArrivesOverSeveralJourneysAndRestarts() throws IOException {
    van.setLimit(500_000);
    station.write("film", sim.randomBytes(1_000_000));
    for (int journey = 0; journey < 5; journey++) {
      sim.drive(van, station, sim.base);
      sim.machines().forEach(machine -> machine.stop(false));
    }
    assertThat(audit.hasArrived(station, "film", Bytes.EMPTY)).isTrue();
    sim.drive(van, station);
    assertThat(station.folder.files()).isEmpty();
  }

  @Test
  void aStationAtItsQuotaDoesNotBlockTheVanForOthers() throws IOException {
    van.setLimit(1_000_000);
    sim.base.quotaBytes = Optional.of(400_000L);
    for (int i = 0; i < 20; i++) {
      station.write("picture-" + i, sim.randomBytes(100_000));
      sim.pass(60);
      assertThat(pack(i).end()).isEqualTo(i + 1);
    }
    CarryStation next = sim.stations.get(1);
    next.write("a", sim.randomBytes(250_000));
    for (int journey = 0; journey < 4; journey++) {
      sim.drive(van, station, next, sim.base);
    }
    assertThat(audit.unfinished(next)).allMatch(audit.copies()::contains);
    sim.base.quotaBytes = Optional.empty();
    for (int journey = 0; journey < 5; journey++) {
      sim.drive(van, station, sim.base);
    }
    assertThat(audit.unfinished(station)).isEmpty();
  }

  @Test
  void deletingAFileThatExceedsTheQuotaUnblocksItsSource() throws IOException {
    sim.base.quotaBytes = Optional.of(100_000L);
    station.write("film", sim.randomBytes(200_000));
    sim.drive(van, station, sim.base);
    station.remove("film");
    station.write("a", sim.randomBytes(100));
    sim.drive(van, station, sim.base, station, sim.base);
    assertThat(audit.copies()).containsExactly(station.pathAtBase("a"));
  }

  @Test
  void aConfirmedPieceThatARestoredBaseSkipsIsSentAgain() throws IOException {
    CarryStation keeper = sim.stations.get(2);
    keeper.write("a", sim.randomBytes(100));
    keeper.write("b", sim.randomBytes(100));
    sim.drive(van, keeper, sim.base);
    keeper.remove("b");
    sim.drive(otherVan, keeper);
    sim.drive(van, keeper);
    sim.base.collected.erase();
    sim.drive(otherVan, sim.base);
    keeper.write("c", sim.randomBytes(100));
    sim.drive(van, keeper, sim.base, keeper, sim.base, keeper, sim.base);
    assertThat(audit.unfinished(keeper)).isEmpty();
  }

  @Test
  void failuresThatDoNotFitIntoOneNoteAreAllSentAgain() throws IOException {
    int pieces = 300;
    for (int i = 0; i < pieces; i++) {
      station.write("picture-" + i, sim.randomBytes(10));
      sim.pass(60);
      Shipment.Packed packed = pack(i);
      sim.base
          .self
          .cargoes
          .get(0)
          .onDamaged(
              new Parcel(
                  station.self.author(),
                  sim.base.self.author(),
                  "collect/camera",
                  packed.start(),
                  packed.end(),
                  (int) packed.manifest().size(),
                  packed.details(),
                  0));
    }
    station.linkUp = true;
    station.step();
    sim.link.deliverNext();
    sim.link.deliverNext();
    assertThat(station.stream.chain().confirmed().getNumber()).isBetween(1L, pieces - 1L);
    for (int step = 0; step < 200; step++) {
      sim.link.deliverNext();
      sim.pass(1);
    }
    assertThat(audit.copies()).hasSize(pieces);
    assertThat(audit.unfinished(station)).isEmpty();
  }

  @Test
  void aRotatedLogWaitsOnlyUntilTheVisitAfterALostVan() throws IOException {
    station = sim.stations.get(2);
    Bytes log = sim.randomBytes(2_000);
    station.write("log", log);
    sim.drive(van, station);
    station.folder.rename("log", "log.1");
    station.announce("log.1");
    station.write("log", sim.randomBytes(100));

    sim.drive(otherVan, station, sim.base);
    assertThat(sim.base.collected.files()).containsEntry(station.pathAtBase("log.1"), log);

    sim.drive(otherVan, station, sim.base);
    assertThat(sim.base.receivedSources())
        .allSatisfy(source -> assertThat(source.getSummary().getWaitingFiles()).isZero())
        .allSatisfy(source -> assertThat(source.getSummary().getLossesList()).isEmpty());
  }
}
