package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.echofield.swarmkit.data.delivery.base.ToldLosses;
import io.echofield.swarmkit.feature.carry.van.SimulatedVan;
import io.echofield.swarmkit.feature.collect.files.PieceFailures;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a station counts as lost if its receipts come by van. */
@Needs.Time
@Gate
class CarriedLossesTest {
  @TempDir Path folder;
  private CarrySimulation sim;
  private CarryStation station;
  private SimulatedVan van;

  @BeforeEach
  void loadLog() throws IOException {
    sim = new CarrySimulation(folder, 1);
    station = sim.stations.get(0);
    van = sim.vans.get(0);
    station.write("log", sim.randomBytes(100));
    sim.drive(van, station, sim.base);
  }

  @Test
  void aLogThatIsRotatedAwayBeforeItsReceiptComesIsNoLoss() throws IOException {
    station.stop(false);
    station.folder.move("log", "log.1");
    station.write("log", sim.randomBytes(100));
    sim.pass(60);
    station.remove("log.1");
    sim.drive(van, station, sim.base, station);

    assertThat(station.sender.summary().getLossesList()).isEmpty();
  }

  @Test
  void aVanThatIsOvertakenLeavesTheNewerRow() throws IOException {
    station.write("early", sim.randomBytes(100));
    sim.drive(van, station);
    station.write("later", sim.randomBytes(100));
    sim.drive(sim.vans.get(1), station, sim.base);
    List<KnownSource> newer = sim.base.receivedSources();

    sim.drive(van, sim.base);

    assertThat(sim.base.receivedSources()).isEqualTo(newer);
  }

  @Test
  void whatAParcelThatIsNotNeededShowsIsSavedBeforeTheVanDeletesIt() throws IOException {
    station.write("twice", sim.randomBytes(100));
    sim.drive(van, station);
    sim.drive(sim.vans.get(1), station, sim.base);
    sim.base.stop(false);
    sim.base.savedAtRefusals.clear();

    sim.drive(van, sim.base);

    assertThat(sim.base.savedAtRefusals).containsOnly(true);
  }

  private void reinstallStationWithOneOfTwoFiles() throws IOException {
    sim.keepsRegistry = true;
    station = sim.stations.get(2);
    station.write("gone", sim.randomBytes(100));
    station.write("kept", sim.randomBytes(100));
    sim.drive(van, station, sim.base, station);
    station.stop(false);
    station.state.erase();
    station.folder.remove("gone");
  }

  @Test
  void aReinstalledStationLearnsByVanWhatItHadDelivered() throws IOException {
    reinstallStationWithOneOfTwoFiles();
    for (int journey = 0; journey < 3; journey++) {
      sim.drive(van, station, sim.base);
    }
    sim.drive(van, station);
    assertThat(station.sender.summary().hasUnknownPieces()).isFalse();

    station.stream.receipts().accept(sim.base.self.author(), PieceReceipt.getDefaultInstance());
    assertThat(station.sender.summary().getLossesList())
        .singleElement()
        .matches(loss -> loss.getFiles() == 1 && loss.getCause() == FileLoss.Cause.FORMER_DISK);
  }

  @Test
  void theBaseCountsWhatBothEndsHaveLostWithTheFirstVan() throws IOException {
    reinstallStationWithOneOfTwoFiles();
    sim.base.stop(false);
    sim.base.collected.erase();
    sim.drive(van, station, sim.base);

    assertThat(ToldLosses.of(Iterables.getLast(sim.base.receivedSources())))
        .singleElement()
        .matches(told -> told.getLoss().getFiles() == 1);
  }

  @Test
  void theBaseCountsWhatAStationForgetsInABackupOfItsLastRun() throws IOException {
    sim.keepsRegistry = true;
    station = sim.stations.get(2);
    station.write("kept", sim.randomBytes(100));
    sim.drive(van, station, sim.base, station, sim.base);
    Runnable backup = station.state.backUp();
    station.write("gone", sim.randomBytes(100));
    sim.drive(van, station, sim.base, station, sim.base);
    station.stop(false);
    backup.run();
    station.folder.remove("gone");
    sim.base.stop(false);
    sim.base.collected.erase();
    for (int journey = 0; journey < 4; journey++) {
      sim.drive(van, station, sim.base);
    }

    assertThat(ToldLosses.of(Iterables.getLast(sim.base.receivedSources())))
        .singleElement()
        .matches(told -> told.getLoss().getFiles() == 1);
  }

  @Test
  void aLossIsAnEstimateAndStaysIfTheBaseCatchesUpBySkipping() throws IOException {
    sim.drive(van, station, sim.base, station);
    StreamPosition delivered = station.stream.chain().confirmed();
    for (PieceReceipt.Builder receipt :
        List.of(
            PieceReceipt.newBuilder(),
            PieceReceipt.newBuilder()
                .setPosition(delivered)
                .addFailures(PieceFailures.ofPiece(1)))) {
      station.stream.receipts().accept(sim.base.self.author(), receipt.build());

      assertThat(station.sender.summary().getLossesList())
          .singleElement()
          .matches(loss -> loss.getFiles() == 1 && loss.getEstimated());
    }
  }
}
