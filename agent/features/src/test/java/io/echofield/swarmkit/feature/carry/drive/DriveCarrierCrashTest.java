package io.echofield.swarmkit.feature.carry.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.feature.carry.parcel.CarrierCrashContract;
import io.echofield.swarmkit.feature.carry.parcel.CarrierStop;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedCarrier;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DriveCarrierCrashTest extends CarrierCrashContract {
  private SimulatedDrive drive;

  @Override
  protected SimulatedCarrier newCarrier() {
    drive = new SimulatedDrive(folder.resolve("drive"));
    return drive;
  }

  @Test
  void aDelayedUnloadingIsSyncedAlthoughNothingIsLoadedAfterIt() throws IOException {
    send(SMALL);
    drive.visit(station);
    AtomicLong now = new AtomicLong();
    CarrierStop stop = new CarrierStop(drive.mountAt(base), base.depot(), now::get);
    for (Cargo.Need need : List.of(Cargo.Need.LATER, Cargo.Need.NOW)) {
      atBase.needs = parcel -> need;
      stop.unload();
      stop.load();
      now.addAndGet(1_000);
    }
    assertThat(atBase.received).containsExactly(SMALL);
    assertThat(drive.disk.syncedFiles().keySet()).isEmpty();
  }

  @Test
  void aFileThatCannotBeOpenedIsNotDeletedAsDamaged() throws IOException {
    send(LARGE);
    drive.visit(station);
    drive.disk.denied.addAll(drive.files());
    assertThatThrownBy(() -> drive.visit(base)).isInstanceOf(AccessDeniedException.class);
    assertThat(drive.files()).hasSize(1);
  }
}
