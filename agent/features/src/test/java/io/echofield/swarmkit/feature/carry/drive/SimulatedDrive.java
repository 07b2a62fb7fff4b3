package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedCarrier;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedMember;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedRoster;
import io.echofield.swarmkit.feature.carry.parcel.Staging;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/** A small USB drive, which can be pulled out. */
public final class SimulatedDrive extends SimulatedCarrier implements ParcelDrive {
  private static final long UNLIMITED = 1L << 30;

  private final SimulatedRoster roster = new SimulatedRoster();
  private final String name;
  private long sizeBytes = UNLIMITED;
  private BooleanSupplier stays = () -> true;
  boolean readOnly;

  private static final class PulledOut extends IOException {
    private static final long serialVersionUID = 1L;
  }

  public SimulatedDrive(Path mountPoint) {
    this.name = mountPoint.getFileName().toString();
  }

  @Override
  public SimulatedRoster roster() {
    return roster;
  }

  @Override
  public void stopAt(SimulatedMember member, BooleanSupplier stays) throws IOException {
    this.stays = stays;
    try {
      runUntilCrash(() -> exchange(mountAt(member), member, member.depot()));
    } catch (PulledOut e) {
      // The test has ended the stop. Any other error fails it.
    }
  }

  public DriveCarrier mountAt(SimulatedMember member) {
    return new DriveCarrier(
        this, SimulatedRoster.SWARM, member.roster, new Staging(member.staging));
  }

  @Override
  public void setLimit(long bytes) {
    sizeBytes = bytes;
  }

  @Override
  public String parcelFolder() {
    return "parcels-00000000";
  }

  @Override
  public FileTree tree() {
    return tree;
  }

  @Override
  public boolean hasTree() {
    return true;
  }

  @Override
  public void makeReadable(String path) {}

  @Override
  public boolean isReadOnly() {
    return readOnly;
  }

  @Override
  public long freeBytes() throws IOException {
    return sizeBytes == UNLIMITED ? UNLIMITED : Math.max(0, sizeBytes - usedBytes());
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
    return name;
  }
}
