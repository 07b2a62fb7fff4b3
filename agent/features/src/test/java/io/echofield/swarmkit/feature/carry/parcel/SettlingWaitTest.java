package io.echofield.swarmkit.feature.carry.parcel;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Settling;
import io.echofield.swarmkit.feature.carry.drive.SimulatedDrive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A drive at a station that has a settling file. */
class SettlingWaitTest {
  private static final long WAIT_MILLIS_MAX = 60_000;

  private final List<Bytes> ranges = new ArrayList<>();
  private long nowMillis;
  private SimulatedMember base;
  private SimulatedMember station;
  private RecordingCargo cargo;
  private SimulatedDrive drive;
  private CarrierStop stop;

  @BeforeEach
  void plugIn(@TempDir Path folder) throws IOException {
    base = new SimulatedMember(folder, "base");
    station = new SimulatedMember(folder, "station");
    SimulatedMember.introduce(List.of(base, station));
    cargo = new RecordingCargo(station);
    cargo.send(base, ranges);
    cargo.settling = new Settling(0, true, List.of("a.jpg"));
    drive = new SimulatedDrive(folder);
    stop = new CarrierStop(drive.mountAt(station), station.depot(), () -> nowMillis);
    stop.awaitSettling(WAIT_MILLIS_MAX);
    stop.unload();
  }

  private boolean waitsAt(long millis) throws IOException {
    nowMillis = millis;
    stop.load();
    return stop.settling().orElseThrow().isPending();
  }

  @Test
  void theDriveHasTheFileWhenTheWaitEnds() throws IOException {
    loadOneFileAfterAWait();
  }

  private void loadOneFileAfterAWait() throws IOException {
    assertThat(waitsAt(0)).isTrue();
    ranges.add(RecordingCargo.text(1, 2_000));
    cargo.settling = Settling.NONE;

    assertThat(waitsAt(1_000)).isFalse();
    assertThat(drive.files()).hasSize(1);
  }

  @Test
  void theWaitEndsAtItsLimitAndNamesTheFile() throws IOException {
    assertThat(waitsAt(WAIT_MILLIS_MAX - 1_000)).isTrue();
    assertThat(waitsAt(WAIT_MILLIS_MAX)).isFalse();
    assertThat(stop.settling().orElseThrow().unsettled()).containsExactly("a.jpg (pictures)");
  }

  @Test
  void aFullDriveDoesNotWait() throws IOException {
    fillTheDriveWithoutAWait();
  }

  private void fillTheDriveWithoutAWait() throws IOException {
    drive.setLimit(1_000);
    ranges.add(RecordingCargo.text(1, 2_000));
    assertThat(waitsAt(0)).isFalse();
  }

  @Test
  void aLinkThatMayHaveBrokenUnnoticedKeepsNoFileOffTheDrive() throws IOException {
    loadOneFileBesideALink();
  }

  private void loadOneFileBesideALink() throws IOException {
    station.near.add(base.author());
    cargo.continuous = true;

    loadOneFileAfterAWait();
  }

  @Test
  void aDriveThatStaysLeavesLaterFilesToTheLink() throws IOException {
    loadOneFileBesideALink();
    ranges.add(RecordingCargo.text(2, 2_000));

    assertThat(waitsAt(WAIT_MILLIS_MAX)).isFalse();
    assertThat(drive.files()).hasSize(1);

    stop.awaitSettling(WAIT_MILLIS_MAX);
    stop.load();
    assertThat(drive.files()).hasSize(2);
  }

  @Test
  void aDriveStaysFullBesideALink() throws IOException {
    station.near.add(base.author());
    fillTheDriveWithoutAWait();
    nowMillis = 1_000;

    assertThat(stop.load().notFitting()).hasSize(1);
  }

  @Test
  void whatALinkShouldDeliverIsNotShownAsCarried() throws IOException {
    loadOneFileBesideALink();

    assertThat(station.depot().records().of(base.author(), "test/pictures")).isEmpty();

    station.near.clear();
    stop.checkAgain();
    stop.load();
    assertThat(station.depot().records().of(base.author(), "test/pictures")).hasSize(1);
  }
}
