package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.wire.collect.CollectNote;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Lets vans and drives carry the pieces, reports and receipts of {@code collect}. It hands each
 * call to the thread of its source or of the receiver.
 */
final class CollectCargo extends SourceCargo {
  private static final String KIND = "collect";

  /** Maximum size of a report or receipt, which leaves room for a failure of every fixed piece. */
  private static final int STATUS_BYTES_MAX = 160 * FixedPieces.COUNT_MAX;

  CollectCargo(DeliveryHost host) {
    super(host, STATUS_BYTES_MAX);
  }

  static Shipment.Heading heading(Author destination, String source) {
    return new Shipment.Heading(destination, KIND + "/" + source, source, Optional.empty(), "");
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public List<Shipment> shipments() {
    return host.shipments();
  }

  @Override
  public void refresh() throws IOException {
    if (!host.isReady()) {
      throw starting();
    }
  }

  @Override
  boolean hasSource(String name) {
    return host.hasSource(name);
  }

  @Override
  List<Parcel> obsoleteData(String name, List<Parcel> parcels) throws IOException {
    Optional<DeliveryHost.Source> source = host.source(name);
    return source.isPresent()
        ? source.get().carry(carried -> carried.obsolete(parcels))
        : List.of();
  }

  @Override
  Need needData(SourceKey key, Parcel parcel) throws IOException {
    return receiver().carry(carried -> carried.need(key, parcel));
  }

  @Override
  boolean unloadData(SourceKey key, Parcel parcel, Manifest.Content content) throws IOException {
    return receiver().carry(carried -> carried.unload(key, parcel, Optional.of(content)));
  }

  @Override
  boolean unloadReport(SourceKey key, Parcel parcel, CollectNote note) throws IOException {
    return receiver()
        .carry(
            carried -> {
              carried.onReport(key, parcel, note);
              return true;
            });
  }

  @Override
  boolean unloadReceipt(Parcel parcel, CollectNote note) throws IOException {
    return host.source(parcel.name())
        .orElseThrow(SourceCargo::starting)
        .carry(carried -> carried.onReceipt(parcel.origin(), note));
  }

  @Override
  public void onDamaged(Parcel parcel) throws IOException {
    if (!parcel.isStatus()) {
      SourceKey key = host.keyOf(parcel);
      boolean unused = receiver().carry(carried -> carried.unload(key, parcel, Optional.empty()));
    }
  }
}
