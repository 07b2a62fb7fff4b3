package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.machine.FolderListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** A van or a drive with real files, whose stops run on the calling thread. */
public abstract class SimulatedCarrier {
  /** What the latest complete stop has left undone. */
  public StopResult unloaded = new StopResult();

  public StopResult loaded = new StopResult();

  public abstract SimulatedRoster roster();

  /**
   * Stops at a member. {@code stays} is asked at each step, and ends the stop by returning false.
   */
  public abstract void stopAt(SimulatedMember member, BooleanSupplier stays) throws IOException;

  public abstract void setLimit(long bytes) throws IOException;

  public abstract Path parcelFolder();

  /** Called after the test has changed the carrier's files. */
  public void onFilesChanged() throws IOException {}

  /** Exchanges the roster and all parcels. */
  public final void visit(SimulatedMember member) throws IOException {
    roster().syncWith(member.roster);
    stopAt(member, () -> true);
  }

  public final void exchange(Carrier carrier, Depot depot) throws IOException {
    // Time passes with each look at the clock, so that receipts are also loaded halfway.
    AtomicInteger millis = new AtomicInteger();
    CarrierStop stop = new CarrierStop(carrier, depot, () -> millis.addAndGet(500));
    unloaded = stop.unload();
    loaded = stop.load();
  }

  public final List<Path> files() throws IOException {
    return FolderListing.orEmpty(parcelFolder());
  }

  public long usedBytes() throws IOException {
    return files().stream().mapToLong(file -> file.toFile().length()).sum();
  }

  public final void loseAll() throws IOException {
    for (Path file : files()) {
      Files.delete(file);
    }
    onFilesChanged();
  }

  /** Deletes, truncates or changes one parcel. */
  public final void damage(RandomGenerator random) throws IOException {
    List<Path> files = files();
    if (files.isEmpty()) {
      return;
    }
    Path file = files.get(random.nextInt(files.size()));
    byte[] bytes = Files.readAllBytes(file);
    int kind = random.nextInt(5);
    if (kind == 0 || bytes.length == 0) {
      Files.delete(file);
    } else if (kind == 1) {
      Files.write(file, Arrays.copyOf(bytes, random.nextInt(bytes.length)));
    } else {
      bytes[random.nextInt(bytes.length)]++;
      Files.write(file, bytes);
    }
  }

  /** Copies the parcels, and returns the action that adds them to the carrier again. */
  public final FileStep recordForReplay() throws IOException {
    Map<Path, byte[]> copies = new HashMap<>();
    for (Path file : files()) {
      copies.put(file, Files.readAllBytes(file));
    }
    return () -> {
      for (Map.Entry<Path, byte[]> copy : copies.entrySet()) {
        Files.write(copy.getKey(), copy.getValue());
      }
      onFilesChanged();
    };
  }
}
