package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.feature.carry.parcel.SimulatedCarrier;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedMember;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedRoster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/** A folder that acts as a small USB drive, and can be pulled out. */
public final class SimulatedDrive extends SimulatedCarrier implements ParcelDrive {
  private final SimulatedRoster roster = new SimulatedRoster();
  private final Path folder;
  private long sizeBytes = 1L << 30;
  private BooleanSupplier stays = () -> true;
  boolean readOnly;

  private static final class PulledOut extends IOException {
    private static final long serialVersionUID = 1L;
  }

  public SimulatedDrive(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
  }

  @Override
  public SimulatedRoster roster() {
    return roster;
  }

  @Override
  public void stopAt(SimulatedMember member, BooleanSupplier stays) throws IOException {
    this.stays = stays;
    try {
      exchange(mountAt(member), member.depot());
    } catch (PulledOut e) {
      // The test has ended the stop. Any other error fails it.
    }
  }

  DriveCarrier mountAt(SimulatedMember member) {
    return new DriveCarrier(this, SimulatedRoster.SWARM, member.roster, member.staging());
  }

  @Override
  public void setLimit(long bytes) {
    sizeBytes = bytes;
  }

  @Override
  public Path parcelFolder() {
    return folder.resolve("parcels-00000000");
  }

  @Override
  public Path folder() {
    return folder;
  }

  @Override
  public boolean isReadOnly() {
    return readOnly;
  }

  @Override
  public long freeBytes() throws IOException {
    return Math.max(0, sizeBytes - usedBytes());
  }

  @Override
  public long spareBytes() throws IOException {
    return freeBytes();
  }

  @Override
  public void onProgress() throws IOException {
    if (!stays.getAsBoolean()) {
      throw new PulledOut();
    }
  }

  @Override
  public String toString() {
    return folder.getFileName().toString();
  }
}
