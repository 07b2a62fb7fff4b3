package io.echofield.swarmkit.feature.carry.drive;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.feature.carry.parcel.Carrier;
import io.echofield.swarmkit.feature.carry.parcel.RecordingCargo;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedMember;
import io.echofield.swarmkit.feature.carry.parcel.StopResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriveCarrierTest {
  private static final Bytes SMALL = RecordingCargo.text(1, 100);
  private static final Bytes LARGE = RecordingCargo.text(2, 140_000);

  @TempDir Path folder;
  private SimulatedMember base;
  private SimulatedMember station;
  private SimulatedMember other;
  private RecordingCargo atBase;
  private RecordingCargo atStation;
  private SimulatedDrive drive;

  @BeforeEach
  void createSwarm() throws IOException {
    base = new SimulatedMember(folder, "base");
    station = new SimulatedMember(folder, "station");
    other = new SimulatedMember(folder, "other");
    SimulatedMember.introduce(List.of(base, station, other));
    atBase = new RecordingCargo(base);
    atStation = new RecordingCargo(station);
    drive = new SimulatedDrive(folder.resolve("drive"));
  }

  private void load(Bytes... ranges) throws IOException {
    atStation.send(base, List.of(ranges));
    drive.visit(station);
  }

  @Test
  void itsFinderReadsNeitherContentNorLabels() throws IOException {
    load(SMALL, LARGE);
    assertThat(drive.files()).hasSize(2);
    for (String file : drive.files()) {
      assertThat(new String(drive.read(file), StandardCharsets.ISO_8859_1))
          .doesNotContain(
              "SECRET",
              "pictures",
              new String(station.author().bytes().toArray(), StandardCharsets.ISO_8859_1));
    }
    drive.visit(base);
    assertThat(atBase.received).containsExactly(SMALL, LARGE);
    assertThat(drive.files()).isEmpty();
    assertThat(base.staging.files()).isEmpty();
  }

  @Test
  void aMemberWithTheKeyCannotReplaceContent() throws IOException {
    load(LARGE);
    DriveCarrier mounted = drive.mountAt(other);
    Shipment.Packed forged =
        Shipment.Packed.of(0, 1, Bytes.EMPTY, RecordingCargo.text(9, LARGE.size()));
    assertThat(mounted.load(mounted.list().get(0), forged).await())
        .isEqualTo(Carrier.LoadResult.STORED);
    drive.visit(base);
    assertThat(atBase.received).isEmpty();
    assertThat(drive.unloaded.damaged()).isOne();
    assertThat(base.staging.files()).isEmpty();
  }

  @Test
  void aStationThatMissedAKeyChangeDeliversAndKeepsWhatItCannotRead() throws IOException {
    base.roster.changeKey();
    atBase.send(station, List.of(SMALL));
    atStation.send(base, List.of(LARGE));
    drive.visit(base);
    drive.stopAt(station, () -> true);
    assertThat(atStation.received).isEmpty();
    drive.visit(station);
    drive.visit(base);
    assertThat(atStation.received).containsExactly(SMALL);
    assertThat(atBase.received).containsExactly(LARGE);
  }

  @Test
  void aDriveThatWasPulledOutGetsTheRestNextTime() throws IOException {
    atStation.send(base, List.of(SMALL, LARGE));
    AtomicInteger blocks = new AtomicInteger();
    drive.stopAt(station, () -> blocks.incrementAndGet() < 2);
    assertThat(drive.files()).hasSize(1);
    drive.write(drive.files().get(0), new byte[0]);
    drive.write(drive.parcelFolder() + "/parcel.tmp", SMALL.toArray());
    drive.visit(station);
    drive.visit(base);
    assertThat(atBase.received).containsExactly(SMALL, LARGE);
    assertThat(drive.files()).isEmpty();
  }

  @Test
  void aFullDriveNamesTheRest() throws IOException {
    drive.setLimit(500_000);
    load(LARGE, LARGE, LARGE);
    assertThat(drive.loaded.notFitting())
        .containsExactly(new StopResult.Remainder("pictures", "base", 2L * LARGE.size()));
  }

  @Test
  void aReadOnlyDriveDelivers() throws IOException {
    load(LARGE);
    drive.readOnly = true;
    drive.visit(base);
    assertThat(atBase.received).containsExactly(LARGE);
    assertThat(drive.files()).hasSize(1);
  }
}
