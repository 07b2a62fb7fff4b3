package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.feature.Cargo;
import io.echofield.swarmkit.feature.Manifest;
import io.echofield.swarmkit.feature.Parcel;
import io.echofield.swarmkit.feature.PieceTransport;
import io.echofield.swarmkit.feature.ProtoBytes;
import io.echofield.swarmkit.feature.Shipment;
import io.echofield.swarmkit.wire.collect.CollectNote;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Lets vans and drives carry the pieces, reports and receipts of {@code collect}. It hands each
 * call to the thread of its source or of the receiver.
 */
final class CollectCargo implements Cargo {
  private static final String KIND = "collect";

  /** Maximum size of a report or receipt, which leaves room for a failure of every fixed piece. */
  private static final int STATUS_BYTES_MAX = 160 * FixedPieces.COUNT_MAX;

  private final CollectHost host;

  CollectCargo(CollectHost host) {
    this.host = host;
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
      throw new IOException("collect is starting");
    }
  }

  private boolean isBase(Author member) {
    return host.member(member).filter(Member::hasAuthority).isPresent();
  }

  private CollectHost.Receiver receiver() throws IOException {
    return host.receiver().orElseThrow(() -> new IOException("collect is starting"));
  }

  private SourceKey keyOf(Parcel parcel) throws IOException {
    Member station =
        host.member(parcel.origin()).orElseThrow(() -> new IOException("a station was removed"));
    return new SourceKey(station.name().text(), parcel.name());
  }

  @Override
  public List<Parcel> obsolete(List<Parcel> parcels) throws IOException {
    Parcel first = parcels.get(0);
    if (isBase(first.destination())) {
      Optional<CollectHost.Source> source = host.source(first.name());
      return source.isPresent()
          ? source.get().carry(carried -> carried.obsolete(parcels))
          : List.of();
    }
    return isBase(first.origin()) && !receiver().hasSettled(first.destination(), first.name())
        ? List.of()
        : parcels;
  }

  @Override
  public Need need(Parcel parcel) throws IOException {
    if (!CollectSource.isLegalName(parcel.name())) {
      return Need.NEVER;
    } else if (parcel.isStatus()) {
      return parcel.size() <= STATUS_BYTES_MAX ? Need.NOW : Need.NEVER;
    }
    SourceKey key = keyOf(parcel);
    return isBase(parcel.destination())
        ? receiver().carry(carried -> carried.need(key, parcel))
        : Need.NEVER;
  }

  @Override
  public boolean unload(Parcel parcel, Manifest.Content content) throws IOException {
    SourceKey key = keyOf(parcel);
    if (!parcel.isStatus()) {
      return receiver().carry(carried -> carried.unload(key, parcel, Optional.of(content)));
    }
    CollectNote note =
        ProtoBytes.decode(content.read(0, parcel.size()), CollectNote.parser())
            .orElse(CollectNote.getDefaultInstance());
    if (note.hasReport()
        && parcel.size() <= PieceTransport.NOTE_BYTES_MAX
        && isBase(parcel.destination())) {
      return receiver()
          .carry(
              carried -> {
                carried.onReport(key, parcel, note);
                return true;
              });
    } else if (note.hasReceipt() && isBase(parcel.origin()) && host.hasSource(parcel.name())) {
      return host.source(parcel.name())
          .orElseThrow(() -> new IOException("collect is starting"))
          .carry(carried -> carried.onReceipt(parcel.origin(), note));
    }
    return true;
  }

  @Override
  public void onDamaged(Parcel parcel) throws IOException {
    if (!parcel.isStatus()) {
      SourceKey key = keyOf(parcel);
      boolean unused = receiver().carry(carried -> carried.unload(key, parcel, Optional.empty()));
    }
  }
}
