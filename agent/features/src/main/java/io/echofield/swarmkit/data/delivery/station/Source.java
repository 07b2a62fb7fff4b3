package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Settling;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.Optional;

/**
 * A station's end of a delivery: it offers its data to links and carriers, and lets go of what the
 * base has signed for. Not thread-safe. After an exception it must not be used again.
 */
public interface Source {
  SourceSummary summary() throws IOException;

  /** Returns whether data has reached the base since the last call. */
  boolean pollArrival();

  // Over links, by a SourceExchange.

  /** Performs any due work, and returns the delay in milliseconds until the next call. */
  long step() throws IOException;

  /** Handles a verified receipt of a member that has the authority key. */
  void onReceipt(Author from, CollectNote note) throws IOException;

  // By carriers, as a Shipment.

  /** The numbers of the data that a carrier shall take. It excludes its end. */
  record Range(long start, long end) {}

  /**
   * Returns a number that changes if there is news for a carrier that the summary does not show.
   */
  long revision();

  CollectNote carriedReport(Author base) throws IOException;

  Range unconfirmed(Author base) throws IOException;

  /** See {@link Shipment#settling}. */
  default Settling settling(Optional<Settling> earlier) throws IOException {
    return Settling.NONE;
  }

  /** See {@link Shipment#pack}. */
  Optional<Shipment.Packed> pack(Author base, long start, int bytesMax) throws IOException;

  /** See {@link Shipment#substitute}. */
  default Optional<Shipment.Packed> substitute(Shipment.Packed lost) throws IOException {
    return Optional.empty();
  }

  /** Whether a carrier may delete a parcel with data of this source. */
  boolean isObsolete(Parcel parcel) throws IOException;

  /** Whether a parcel no longer stands for its range, so that a carrier must get that again. */
  default boolean isSuperseded(Parcel parcel) {
    return false;
  }

  /** Applies a verified receipt of any age. Returns false if the carrier must keep it. */
  boolean onCarriedReceipt(Author base, CollectNote note) throws IOException;
}
