package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.collect.CollectNote;
import java.io.IOException;
import java.util.List;

/**
 * The rules that parcels of files and of messages share: data and reports go to the base, and
 * receipts come from it.
 */
abstract class SourceCargo implements Cargo {
  final DeliveryHost host;
  private final int statusBytesMax;

  SourceCargo(DeliveryHost host, int statusBytesMax) {
    this.host = host;
    this.statusBytesMax = statusBytesMax;
  }

  static IOException starting() {
    return new IOException("collect is starting");
  }

  /** Whether the settings have such a source of this kind, which may not be running yet. */
  abstract boolean hasSource(String name);

  abstract List<Parcel> obsoleteData(String source, List<Parcel> parcels) throws IOException;

  abstract Need needData(SourceKey key, Parcel parcel) throws IOException;

  abstract boolean unloadData(SourceKey key, Parcel parcel, Manifest.Content content)
      throws IOException;

  abstract boolean unloadReport(SourceKey key, Parcel parcel, CollectNote note) throws IOException;

  abstract boolean unloadReceipt(Parcel parcel, CollectNote note) throws IOException;

  final DeliveryHost.Receiver receiver() throws IOException {
    return host.receiver().orElseThrow(SourceCargo::starting);
  }

  @Override
  public final List<Parcel> obsolete(List<Parcel> parcels) throws IOException {
    Parcel first = parcels.get(0);
    if (host.isBase(first.destination())) {
      return obsoleteData(first.name(), parcels);
    }
    return host.isBase(first.origin()) && !receiver().hasSettled(first.destination(), first.name())
        ? List.of()
        : parcels;
  }

  @Override
  public final Need need(Parcel parcel) throws IOException {
    if (!CollectSource.isLegalName(parcel.name())) {
      return Need.NEVER;
    } else if (parcel.isStatus()) {
      return parcel.size() <= statusBytesMax ? Need.NOW : Need.NEVER;
    }
    SourceKey key = host.keyOf(parcel);
    return host.isBase(parcel.destination()) ? needData(key, parcel) : Need.NEVER;
  }

  @Override
  public final boolean unload(Parcel parcel, Manifest.Content content) throws IOException {
    SourceKey key = host.keyOf(parcel);
    if (!parcel.isStatus()) {
      return unloadData(key, parcel, content);
    }
    CollectNote note =
        ProtoBytes.decode(content.read(0, parcel.size()), CollectNote.parser())
            .orElse(CollectNote.getDefaultInstance());
    if (note.hasReport()
        && parcel.size() <= PieceTransport.NOTE_BYTES_MAX
        && host.isBase(parcel.destination())) {
      return unloadReport(key, parcel, note);
    } else if ((note.hasReceipt() || note.hasBatchReceipt())
        && hasSource(parcel.name())
        && isCurrentBase(parcel.origin())) {
      return unloadReceipt(parcel, note);
    }
    return true;
  }

  /**
   * A lost base stays a member until it is removed, but its receipts must not release the last
   * copy.
   */
  private boolean isCurrentBase(Author member) throws IOException {
    return host.isBase(member)
        && host.currentBase().orElseThrow(SourceCargo::starting).equals(member);
  }
}
