package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.machine.FileStep;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** A van or a drive with a simulated disk, whose stops run on the calling thread. */
public abstract class SimulatedCarrier {
  /** What the latest complete stop has left undone. */
  public StopResult unloaded = new StopResult();

  public StopResult loaded = new StopResult();

  /** Decides what a power cut leaves. */
  public RandomGenerator luck = new SplittableRandom(0);

  public final SimulatedTree disk = new SimulatedTree(() -> luck.nextLong());

  /** The disk as the product sees it, which a test may wrap. */
  public FileTree tree = disk;

  final Set<Bytes> acknowledged = new HashSet<>();

  private int changesUntilCrash = -1;
  private boolean losesPower;

  private static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  protected SimulatedCarrier() {
    disk.beforeChange =
        () -> {
          // The count stays at 0, because a dead process cannot clean up either.
          if (changesUntilCrash == 0) {
            throw new Crash();
          }
          changesUntilCrash--;
        };
  }

  /**
   * Kills the process that writes to the disk; a van starts again. With {@code powerCut}, the van
   * loses power or the drive is pulled out.
   */
  public final void crash(boolean powerCut) throws IOException {
    changesUntilCrash = -1;
    if (powerCut) {
      disk.losePower();
    }
    onFilesChanged();
  }

  /**
   * Lets {@link #crash} end a stop after this many further changes to the disk; never if that is
   * negative.
   */
  public final void crashAfter(int changes, boolean powerCut) {
    changesUntilCrash = changes;
    losesPower = powerCut;
  }

  protected final void runUntilCrash(FileStep work) throws IOException {
    try {
      work.run();
    } catch (Crash e) {
      crash(losesPower);
    }
  }

  public abstract SimulatedRoster roster();

  /**
   * Stops at a member. {@code stays} is asked at each step, and ends the stop by returning false.
   */
  public abstract void stopAt(SimulatedMember member, BooleanSupplier stays) throws IOException;

  public abstract void setLimit(long bytes) throws IOException;

  public abstract String parcelFolder();

  /** Called after the test has changed the carrier's files. */
  public void onFilesChanged() throws IOException {}

  /** Exchanges the roster and all parcels. */
  public final void visit(SimulatedMember member) throws IOException {
    roster().syncWith(member.roster);
    stopAt(member, () -> true);
  }

  public final void exchange(Carrier carrier, SimulatedMember member, Depot depot)
      throws IOException {
    // Time passes with each look at the clock, so that receipts are also loaded halfway.
    AtomicInteger millis = new AtomicInteger();
    CarrierStop stop =
        new CarrierStop(
            new AuditedCarrier(carrier, acknowledged, member.seals),
            depot,
            () -> millis.addAndGet(500));
    unloaded = stop.unload();
    loaded = stop.load();
  }

  public final List<String> files() throws IOException {
    return disk.entries(parcelFolder());
  }

  public final byte[] read(String file) throws IOException {
    return disk.readAll(file).orElseThrow().toArray();
  }

  public final void write(String file, byte[] content) {
    disk.put(file, Bytes.copyOf(content), 0);
  }

  public final long size(String file) {
    return disk.stat(file).orElseThrow().size();
  }

  public long usedBytes() throws IOException {
    return files().stream().mapToLong(this::size).sum();
  }

  public final void loseAll() throws IOException {
    for (String file : files()) {
      disk.remove(file);
    }
    onFilesChanged();
  }

  /** Deletes, truncates or changes one parcel. */
  public final void damage(RandomGenerator random) throws IOException {
    List<String> files = files();
    if (files.isEmpty()) {
      return;
    }
    String file = files.get(random.nextInt(files.size()));
    byte[] bytes = read(file);
    int kind = random.nextInt(5);
    if (kind == 0 || bytes.length == 0) {
      disk.remove(file);
    } else if (kind == 1) {
      write(file, Arrays.copyOf(bytes, random.nextInt(bytes.length)));
    } else {
      bytes[random.nextInt(bytes.length)]++;
      write(file, bytes);
    }
  }

  /** Copies the parcels, and returns the action that adds them to the carrier again. */
  public final FileStep recordForReplay() throws IOException {
    Map<String, byte[]> copies = new HashMap<>();
    for (String file : files()) {
      copies.put(file, read(file));
    }
    return () -> {
      for (Map.Entry<String, byte[]> copy : copies.entrySet()) {
        write(copy.getKey(), copy.getValue());
      }
      onFilesChanged();
    };
  }
}
