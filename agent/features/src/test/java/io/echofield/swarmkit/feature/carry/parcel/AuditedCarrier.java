package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.wire.carry.ParcelRoute;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records the parcels on which a member relies: the carrier has listed or stored them, and was not
 * asked to remove them.
 */
final class AuditedCarrier implements Carrier {
  private final Carrier carrier;
  private final Set<Bytes> acknowledged;
  private final boolean showsSealed;

  /** Release 0.3.0 does not know the kind of sealed parcels, and so leaves them alone. */
  AuditedCarrier(Carrier carrier, Set<Bytes> acknowledged, boolean showsSealed) {
    this.showsSealed = showsSealed;
    this.carrier = carrier;
    this.acknowledged = acknowledged;
  }

  @Override
  public List<SignedParcel> list() throws IOException {
    List<SignedParcel> listed =
        carrier.list().stream().filter(parcel -> showsSealed || !parcel.isSealed()).toList();
    listed.forEach(parcel -> acknowledged.add(parcel.id()));
    return listed;
  }

  @Override
  public Loading load(SignedParcel parcel, Shipment.Packed packed) throws IOException {
    Loading loading = carrier.load(parcel, packed);
    return () -> {
      LoadResult result = loading.await();
      if (result == LoadResult.STORED) {
        acknowledged.add(parcel.id());
      }
      return result;
    };
  }

  @Override
  public void remove(SignedParcel parcel) throws IOException {
    acknowledged.remove(parcel.id());
    carrier.remove(parcel);
  }

  @Override
  public Optional<Member> van() {
    return carrier.van();
  }

  @Override
  public Set<ParcelRoute> accepted(Set<ParcelRoute> routes) throws IOException {
    return carrier.accepted(routes);
  }

  @Override
  public long roomBytes() throws IOException {
    return carrier.roomBytes();
  }

  @Override
  public void onLoadedAll() throws IOException {
    carrier.onLoadedAll();
  }

  @Override
  public Optional<FileTree.Handle> fetch(SignedParcel parcel) throws IOException {
    return carrier.fetch(parcel);
  }

  @Override
  public void prefetch(SignedParcel parcel) {
    carrier.prefetch(parcel);
  }

  @Override
  public void onUnloadedAll() throws IOException {
    carrier.onUnloadedAll();
  }
}
