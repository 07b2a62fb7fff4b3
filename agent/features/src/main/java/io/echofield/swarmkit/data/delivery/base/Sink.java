package io.echofield.swarmkit.data.delivery.base;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The base's end of a delivery: it stores one kind of data from all sources, by whichever way it
 * comes. It records its failures in the {@link SourceRegistry}, and names them in its receipts. Not
 * thread-safe.
 */
public interface Sink extends AutoCloseable {
  /** The download of the data that a report offers. */
  interface Fetcher {
    /** Returns whether this offer is being downloaded already, and ends its backoff if so. */
    boolean resume();

    /** Replaces the source's download. {@link Sink#onFetched} follows. */
    void start(PieceOffer piece, Path folder);

    void stop();
  }

  /** Whether the offer in an untrusted report, if it has one, is well-formed. */
  boolean isValid(SourceReport report);

  /** Whether an untrusted parcel has a well-formed offer. */
  boolean isValid(Parcel parcel);

  // Over links.

  /** Whether a report knows of all that is stored. One that a carrier has overtaken does not. */
  default boolean isInStep(SourceKey key, SourceReport report) {
    return true;
  }

  /** Returns the receipt for a valid report; empty while its data is being downloaded. */
  Optional<CollectNote.Builder> onReport(SourceKey key, SourceReport report, Fetcher fetcher);

  /** Stores a download if it is complete, and returns the receipt. */
  CollectNote.Builder onFetched(
      SourceKey key, SourceReport report, PieceTransport.FetchResult result);

  // By carriers.

  /**
   * Takes note of a report, and returns whether its source needs a receipt even if it asks for
   * none.
   *
   * @param outdated whether a later report seems to have come before it
   */
  default boolean onCarriedReport(
      SourceKey key, SourceReport report, Parcel parcel, boolean outdated) {
    return false;
  }

  Cargo.Need need(SourceKey key, Parcel parcel);

  /**
   * Stores a needed parcel. Returns false if the carrier must keep it.
   *
   * @param content empty if a drive has damaged it
   */
  boolean unload(SourceKey key, Parcel parcel, Optional<Manifest.Content> content)
      throws IOException;

  /** Takes note that a carrier has no parcel of a source left. */
  default void onUnloadedAll(SourceKey key) {}

  /**
   * Returns the receipt for all that is stored of a source; empty while the disk cannot be read.
   */
  Optional<CollectNote.Builder> carriedReceipt(KnownSource source);

  /** Does the work that is due, and returns the milliseconds until there is more. */
  default long step() {
    return Long.MAX_VALUE;
  }

  /** Returns what the sink lacks of the data that a removed source has delivered. */
  default Optional<FileLoss> findLacking(SourceKey key, SourceReport last) throws IOException {
    return Optional.empty();
  }

  /** Takes note that the registry has retired a source, and frees its incomplete data. */
  default void forget(SourceKey key) {}

  /** Takes note that the registry has set aside the source of a removed station. */
  default void onStationRemoved(SourceKey key) {}

  /** Frees the incomplete data of a removed station whose rest the owner does not want. */
  default void discardIncomplete(NodeId station) {}

  @Override
  default void close() {}
}
