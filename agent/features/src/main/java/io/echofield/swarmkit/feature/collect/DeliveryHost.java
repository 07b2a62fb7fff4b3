package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The node as a {@link SourceCargo} sees it. Thread-safe. */
interface DeliveryHost {
  /** A running source. */
  interface Source {
    CollectSource source();

    /** Runs work for a carrier on the source's thread, and waits for it. */
    <R> R carry(CallQueue.Work<CarriedSource, R> call) throws IOException;

    /** Returns a number that changes when there may be more for a carrier. Never blocks. */
    long revision();

    /** Returns the state after the latest step. Never blocks. */
    KnownSource status();
  }

  /** The running receiver. */
  interface Receiver {
    /** Runs work for a carrier on the receiver's thread, and waits for it. */
    <R> R carry(CallQueue.Work<CarriedReceiver, R> call) throws IOException;

    List<KnownSource> sources();

    default List<Shipment> receipts() {
      return sources().stream()
          .filter(
              source ->
                  source.getCarried().getAwaitsReceipt() && !source.getSummary().hasMessages())
          .<Shipment>map(
              source ->
                  new ReceiptShipment(
                      source,
                      CollectCargo::heading,
                      () -> carry(carried -> carried.receipt(source))))
          .toList();
    }

    /** Whether a source has reported by a carrier that it needs no receipt. */
    default boolean hasSettled(Author station, String name) {
      return sources().stream()
          .filter(source -> source.getSource().equals(name))
          .map(KnownSource::getCarried)
          .anyMatch(
              contact ->
                  !contact.getAwaitsReceipt()
                      && ProtoBytes.bytes(contact.getStation()).equals(station.bytes()));
    }
  }

  Optional<Member> member(Author author);

  /** Whether a member has the authority key. After a takeover, two may have it. */
  default boolean isBase(Author author) {
    return member(author).filter(Member::hasAuthority).isPresent();
  }

  /** Returns the base to which this node sends its data; empty while the node is starting. */
  Optional<Author> currentBase();

  /** Returns the source that has sent a parcel. */
  default SourceKey keyOf(Parcel parcel) throws IOException {
    Member station =
        member(parcel.origin()).orElseThrow(() -> new IOException("a station was removed"));
    return new SourceKey(station.name().text(), parcel.name());
  }

  /** Whether {@link #shipments} is complete. */
  boolean isReady();

  List<Shipment> shipments();

  /** Whether the settings have this source, which may not be running yet. */
  boolean hasSource(String name);

  Optional<Source> source(String name);

  Optional<Receiver> receiver();
}
