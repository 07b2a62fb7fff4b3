package io.echofield.swarmkit.feature.carry.parcel;

import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.wire.carry.ParcelRoute;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A van or a USB drive, as the member at which it stops sees it. Nothing that it returns is
 * trusted. An IOException means that it has failed or left. Not thread-safe.
 */
public interface Carrier {
  /**
   * Maximum number of parcels on a carrier. A folder on FAT32 has room for about 21,000 of their
   * names.
   */
  int PARCELS_MAX = 10_000;

  /** How many of those places are kept for reports and receipts. */
  int STATUS_PLACES = 1_000;

  /** How the loading of a parcel has ended. */
  enum LoadResult {
    STORED,
    NO_ROOM,
    /** The content no longer matches its label. */
    CHANGED
  }

  /** The loading of a parcel, which may continue while the caller packs the next one. */
  interface Loading {
    LoadResult await() throws IOException;
  }

  /** Returns the van; empty for a drive. */
  Optional<Member> van();

  default Optional<String> vanName() {
    return van().map(member -> member.name().text());
  }

  /** Returns its parcels, or at least those from and for this node. */
  List<SignedParcel> list() throws IOException;

  /** Returns those of the routes on which it carries. */
  Set<ParcelRoute> accepted(Set<ParcelRoute> routes) throws IOException;

  /** Returns how many more bytes of data it takes. Reports and receipts have some further room. */
  long roomBytes() throws IOException;

  /** Begins to load a parcel. No other method may be called before that has ended. */
  Loading load(SignedParcel parcel, Shipment.Packed packed) throws IOException;

  /** Called when this node has nothing more to load for now. */
  void onLoadedAll() throws IOException;

  /** Called when this node has nothing more to unload for now. */
  default void onUnloadedAll() throws IOException {}

  /**
   * Copies the content of a parcel into a local file, which is deleted when the caller closes it;
   * empty if it does not match the label.
   */
  Optional<FileTree.Handle> fetch(SignedParcel parcel) throws IOException;

  /** Called with the parcel that will probably be fetched next, while the last one is stored. */
  default void prefetch(SignedParcel parcel) {}

  void remove(SignedParcel parcel) throws IOException;
}
