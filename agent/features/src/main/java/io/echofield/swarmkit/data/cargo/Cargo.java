package io.echofield.swarmkit.data.cargo;

import io.echofield.swarmkit.data.io.Manifest;
import java.io.IOException;
import java.util.List;

/**
 * A kind of data that vans and USB drives carry, contributed by a feature. Thread-safe. Never
 * called on the driver thread.
 *
 * <p>A method throws an IOException if it cannot answer yet. Its message is shown to users, and the
 * call is repeated while the carrier stays.
 */
public interface Cargo {
  /** Returns the word with which the names of its shipments begin, followed by a slash. */
  String kind();

  /** Returns once {@link #shipments} reflects the ledger and the settings. */
  default void refresh() throws IOException {}

  /** Returns what this node has for other members, reachable or not. Never blocks. */
  List<Shipment> shipments();

  /**
   * Returns those of this node's own parcels that are certainly useless. All belong to one
   * shipment.
   */
  List<Parcel> obsolete(List<Parcel> parcels) throws IOException;

  /**
   * Returns those of this node's own parcels whose ranges must be loaded again. They stay, because
   * they may be the only copy of some data. All belong to one shipment.
   */
  default List<Parcel> superseded(List<Parcel> parcels) throws IOException {
    return List.of();
  }

  /**
   * Decides about a parcel for this node. The status of a shipment comes first, and then its ranges
   * in order.
   */
  Need need(Parcel parcel) throws IOException;

  /**
   * Stores a parcel whose content is verified. Returns false if the carrier must keep it. The
   * shipment then continues only if its need has become {@link Need#KEEP}.
   */
  boolean unload(Parcel parcel, Manifest.Content content) throws IOException;

  /** Called in place of {@link #unload} if a drive has damaged the content. */
  default void onDamaged(Parcel parcel) throws IOException {}

  /** Called when the carrier has nothing left of a parcel's shipment. */
  default void onUnloadedAll(Parcel last) throws IOException {}

  /** Whether the destination needs a parcel. */
  enum Need {
    NOW,
    /** The carrier keeps it, and the rest of its shipment. */
    LATER,
    /** The carrier keeps it, but later parcels pass. */
    KEEP,
    /** The carrier deletes it. */
    NEVER
  }
}
