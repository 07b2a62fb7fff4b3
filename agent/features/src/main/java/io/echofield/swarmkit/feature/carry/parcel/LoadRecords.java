package io.echofield.swarmkit.feature.carry.parcel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.wire.carry.LoadedShipment;
import io.echofield.swarmkit.wire.carry.LoadedShipments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Remembers which carriers have this node's shipments, for display only. Drives cannot be told
 * apart, so the last one stands for all. Thread-safe.
 */
public final class LoadRecords {
  /** Maximum number of records. The oldest are dropped. */
  private static final int RECORDS_MAX = 2_048;

  private final Path file;
  private final LongSupplier wallClock;
  private volatile List<LoadedShipment> records;

  @GuardedBy("this")
  private boolean unsaved;

  public LoadRecords(Path file, LongSupplier wallClock) {
    this.file = file;
    this.wallClock = wallClock;
    this.records =
        StateFile.read(file, LoadedShipments.parser())
            .map(LoadedShipments::getShipmentsList)
            .orElse(List.of());
  }

  /** Returns the carriers of a shipment. Never blocks. */
  public List<Carriers.Loaded> of(Author destination, String shipment) {
    return records.stream()
        .filter(one -> isAbout(one, destination, shipment))
        .map(
            one ->
                new Carriers.Loaded(
                    Documents.unlessEmpty(one.getVan()), one.getSince(), one.getComplete()))
        .toList();
  }

  /** Records that a carrier has got a part of a shipment. The next {@link #replace} saves that. */
  synchronized void add(Optional<String> van, ShipmentKey key) {
    LoadedShipment found = findOrCreate(van, key);
    if (!records.contains(found)) {
      records = Stream.concat(records.stream(), Stream.of(found)).toList();
      unsaved = true;
    }
  }

  /** Records all that a carrier has from this node. */
  synchronized void replace(
      Optional<String> van, Set<ShipmentKey> present, Set<ShipmentKey> complete) {
    List<LoadedShipment> next = new ArrayList<>(records);
    next.removeIf(one -> one.getVan().equals(van.orElse("")));
    present.forEach(
        key ->
            next.add(
                findOrCreate(van, key).toBuilder().setComplete(complete.contains(key)).build()));
    if (unsaved || !Set.copyOf(next).equals(Set.copyOf(records))) {
      records = List.copyOf(next.subList(Math.max(0, next.size() - RECORDS_MAX), next.size()));
      StateFile.write(file, LoadedShipments.newBuilder().addAllShipments(records).build());
      unsaved = false;
    }
  }

  private LoadedShipment findOrCreate(Optional<String> van, ShipmentKey key) {
    return records.stream()
        .filter(
            one ->
                isAbout(one, key.destination(), key.name()) && one.getVan().equals(van.orElse("")))
        .findFirst()
        .orElseGet(
            () ->
                LoadedShipment.newBuilder()
                    .setDestination(ProtoBytes.proto(key.destination().bytes()))
                    .setShipment(key.name())
                    .setVan(van.orElse(""))
                    .setSince(wallClock.getAsLong())
                    .build());
  }

  private static boolean isAbout(LoadedShipment one, Author destination, String shipment) {
    return one.getShipment().equals(shipment)
        && ProtoBytes.bytes(one.getDestination()).equals(destination.bytes());
  }
}
