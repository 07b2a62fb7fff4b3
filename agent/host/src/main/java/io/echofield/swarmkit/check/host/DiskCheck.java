package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.HangGuard;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Checks the disk that holds a folder.
 *
 * <p>Readings: {@code NAME_pct} in use, {@code NAME_free_pct}, {@code NAME_free_mb} (millions of
 * bytes), {@code NAME_inodes_free_pct}, and {@code NAME_up}, which is 1 while the disk is mounted,
 * writable and answers. Free space is what this user may still write, and the percentages equal
 * those of {@code df}. If the disk is not mounted, only {@code NAME_up} is reported, because the
 * others would describe the disk below the mount point.
 */
final class DiskCheck implements DetailedCheck {
  /** Timeout after which an unresponsive disk is reported as down. */
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final String name;
  private final Path folder;
  private final boolean isDataDisk;
  private final Hysteresis freePct;
  private final Hysteresis inodesPct;
  private final MountWatch mount;
  private final Inodes inodes;
  private final HangGuard hangGuard = new HangGuard();

  // State that is kept between runs.
  private boolean inodesLow;

  /** Creates the check; {@code isDataDisk} is whether the disk holds the node's data. */
  DiskCheck(String name, Path folder, boolean isDataDisk, Limit freePct, MountWatch mount) {
    this.name = name;
    this.folder = folder;
    this.isDataDisk = isDataDisk;
    this.freePct = Hysteresis.low(freePct);
    this.inodesPct = Hysteresis.low(freePct);
    this.mount = mount;
    this.inodes = new Inodes(folder);
  }

  /** Returns a check for the disk that holds the node's data. */
  static DiskCheck ofData(Path proc, Path folder, Limit freePct) {
    MountWatch mount = new MountWatch(proc, ExtraDisk.FSTAB, Optional.empty());
    return new DiskCheck("disk", folder, true, freePct, mount);
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    long startNanos = System.nanoTime();
    long deadline = Math.min(deadlineNanos, startNanos + TIMEOUT_NANOS);
    try {
      DiskState answer = hangGuard.call(this::readState, deadline);
      return answer.error().isEmpty()
          ? evaluate(answer.readings(), inodes.freePct(inodesLow, deadline))
          : downFindings(answer.error());
    } catch (TimeoutException e) {
      return downFindings("no answer in " + ReadingMath.formatDuration(deadline - startNanos));
    } catch (IOException e) {
      if (e instanceof NoSuchFileException && !isDataDisk) {
        return downFindings("no such folder");
      }
      String reason = e instanceof AccessDeniedException ? ": permission denied" : "";
      throw new CheckException("cannot read the free space of " + folder + reason, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CheckException("was interrupted", e);
    }
  }

  /** The state of a disk: either an error or its space readings. */
  private record DiskState(String error, List<Reading> readings) {}

  /** Reads the state of the disk. May hang. */
  private DiskState readState() throws IOException {
    boolean exists = Files.exists(folder);
    Path real = exists ? folder.toRealPath() : folder;
    MountWatch.State state = mount.currentState(real);
    if (state == MountWatch.State.AUTOMOUNT_PENDING) {
      triggerAutomount(real);
      state = mount.currentState(real);
    }
    return switch (state) {
      case NOT_MOUNTED, AUTOMOUNT_PENDING -> new DiskState("not mounted", List.of());
      case READ_ONLY -> new DiskState("mounted read-only", List.of());
      case MOUNTED -> {
        FileStore store = Files.getFileStore(folder);
        yield new DiskState(
            "",
            readings(store.getTotalSpace(), store.getUnallocatedSpace(), store.getUsableSpace()));
      }
    };
  }

  /** Opens a mount point to trigger its automount. */
  private static void triggerAutomount(Path mountPoint) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(mountPoint)) {
      Objects.requireNonNull(entries);
    }
  }

  private Findings downFindings(String reason) {
    return NamedFindings.of(new Reading(name + "_up", 0, HealthState.CRITICAL), reason);
  }

  private Findings evaluate(List<Reading> space, OptionalLong inodesFree) {
    List<Reading> readings = new ArrayList<>();
    List<Reading> details = new ArrayList<>();
    for (Reading reading : space) {
      (isDataDisk || reading.name().equals(name + "_free_pct") ? readings : details).add(reading);
    }
    SortedMap<String, String> reasons = new TreeMap<>();
    (isDataDisk ? details : readings).add(new Reading(name + "_up", 1_000, HealthState.OK));
    if (inodesFree.isPresent()) {
      long percent = inodesFree.getAsLong();
      Reading files = new Reading(name + "_inodes_free_pct", percent, inodesPct.classify(percent));
      inodesLow = files.state() != HealthState.OK;
      (inodesLow ? readings : details).add(files);
      if (inodesLow) {
        reasons.put(files.name(), "too many files (low on inodes)");
      }
    }
    return new Findings(readings, details, reasons);
  }

  List<Reading> readings(long totalBytes, long unallocatedBytes, long usableBytes) {
    long usedBytes = totalBytes - unallocatedBytes;
    if (usedBytes + usableBytes <= 0) {
      // Some file systems, such as network mounts, report no size.
      return List.of();
    }
    long used = ReadingMath.percentMilli(usedBytes, usedBytes + usableBytes);
    long free = 100_000 - used;
    long megabytes = usableBytes / 1_000_000;
    return List.of(
        new Reading(name + "_pct", used, HealthState.OK),
        new Reading(name + "_free_pct", free, freePct.classify(free)),
        new Reading(name + "_free_mb", megabytes * 1_000, HealthState.OK));
  }
}
