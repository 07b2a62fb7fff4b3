package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The source's side of carrying messages. Each parcel has one batch, and its range is that of the
 * messages' numbers. Not thread-safe.
 */
final class CarriedSpool {
  private final MessageSpool spool;
  private final MessageSource sender;

  CarriedSpool(MessageSpool spool, MessageSource sender) {
    this.spool = spool;
    this.sender = sender;
  }

  Bytes report() throws IOException {
    return ProtoBytes.encode(
        CollectNote.newBuilder()
            .setReport(
                SourceReport.newBuilder()
                    .setSummary(sender.summary())
                    .setAwaitsReceipt(start() < end()))
            .build());
  }

  long start() {
    return spool.oldest();
  }

  long end() {
    return spool.end();
  }

  /** Returns the first waiting batch from {@code start} on, if it begins before {@code end}. */
  Optional<Shipment.Packed> pack(long start, long end, int bytesMax) throws IOException {
    long first = Math.max(start, spool.oldest());
    if (first >= Math.min(end, spool.end())) {
      return Optional.empty();
    }
    // A carrier knows ranges only by their numbers, so a power cut must not free them.
    spool.sync();
    MessageBatch batch = spool.batch(first, bytesMax);
    return Optional.of(
        Shipment.Packed.of(
            first, batch.offer().getEnd(), ProtoBytes.encode(batch.offer()), batch.content()));
  }

  /**
   * Returns the confirmed parcels. Those with dropped messages stay, because they are the only
   * copy.
   */
  List<Parcel> obsolete(List<Parcel> parcels) {
    long confirmed = spool.state().getConfirmed();
    return parcels.stream()
        .filter(parcel -> !parcel.isStatus() && parcel.end() <= confirmed)
        .toList();
  }

  void onReceipt(CollectNote note) throws IOException {
    sender.onCarriedReceipt(note);
  }
}
