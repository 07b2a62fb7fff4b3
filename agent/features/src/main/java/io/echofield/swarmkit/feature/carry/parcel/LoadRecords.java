package io.echofield.swarmkit.feature.carry.parcel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.wire.carry.LoadedShipment;
import io.echofield.swarmkit.wire.carry.LoadedShipments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Remembers which carriers have this node's shipments, for display only. Drives cannot be told
 * apart, so the last one stands for all. Thread-safe.
 */
public final class LoadRecords {
  /** Maximum number of records. The oldest are dropped. */
  private static final int RECORDS_MAX = 2_048;

  private final StateFile<LoadedShipments> file;
  private final LongSupplier wallClock;

  /** Oldest first. Its own lock is never held during a write to the disk. */
  private final Map<Key, LoadedShipment> records =
      Collections.synchronizedMap(new LinkedHashMap<>());

  @GuardedBy("this")
  private boolean unsaved;

  private record Key(String van, ByteString destination, String shipment) {
    static Key of(LoadedShipment one) {
      return new Key(one.getVan(), one.getDestination(), one.getShipment());
    }
  }

  public LoadRecords(Path path, LongSupplier wallClock) {
    this.file = new StateFile<>(FileTrees.REAL, path, LoadedShipments.parser());
    this.wallClock = wallClock;

    file.read().map(LoadedShipments::getShipmentsList).orElse(List.of()).forEach(this::put);
  }

  /** Returns the carriers of a shipment. Never blocks. */
  public List<Carriers.Loaded> of(Author destination, String shipment) {
    return List.copyOf(records.values()).stream()
        .filter(one -> isAbout(one, destination, shipment))
        .map(one ->
            new Carriers.Loaded(
                Documents.unlessEmpty(one.getVan()), one.getSince(), one.getComplete()))
        .toList();
  }

  /**
   * Records that a carrier has just got a part of a shipment. The next {@link #replace} saves that.
   */
  synchronized void add(Optional<String> van, ShipmentKey key) {
    put(create(van, key));
    unsaved = true;
  }

  /** Records all that a carrier has from this node. */
  synchronized void replace(
      Optional<String> van, Set<ShipmentKey> present, Set<ShipmentKey> complete) {
    List<LoadedShipment> next = new ArrayList<>(records.values());
    next.removeIf(one -> one.getVan().equals(van.orElse("")));
    present.forEach(key ->
        next.add(findOrCreate(van, key).toBuilder().setComplete(complete.contains(key)).build()));
    if (unsaved || !Set.copyOf(next).equals(Set.copyOf(records.values()))) {
      synchronized (records) {
        records.clear();
        Tails.last(next, RECORDS_MAX).forEach(this::put);
      }
      unsaved = !file.save(LoadedShipments.newBuilder().addAllShipments(records.values()).build());
    }
  }

  private void put(LoadedShipment one) {
    records.put(Key.of(one), one);
  }

  private LoadedShipment findOrCreate(Optional<String> van, ShipmentKey key) {
    LoadedShipment created = create(van, key);
    return records.getOrDefault(Key.of(created), created);
  }

  private LoadedShipment create(Optional<String> van, ShipmentKey key) {
    return LoadedShipment.newBuilder()
        .setDestination(ProtoBytes.proto(key.destination().bytes()))
        .setShipment(key.name())
        .setVan(van.orElse(""))
        .setSince(wallClock.getAsLong())
        .build();
  }

  private static boolean isAbout(LoadedShipment one, Author destination, String shipment) {
    return one.getShipment().equals(shipment)
        && ProtoBytes.bytes(one.getDestination()).equals(destination.bytes());
  }
}
