package io.echofield.swarmkit.feature.collect.messages.base;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import java.util.Optional;

/**
 * A batch on its way to the {@link RowStore}.
 *
 * @param content empty if it has not been fetched
 * @param parcel empty if it comes over a link
 * @param awaitsBroker whether it still has to be published, so that no receipt may cover it
 */
record OfferedRows(
    BatchOffer offer, Optional<Bytes> content, Optional<Parcel> parcel, boolean awaitsBroker) {
  boolean isOrphan() {
    return parcel.filter(Parcel::orphaned).isPresent();
  }
}
