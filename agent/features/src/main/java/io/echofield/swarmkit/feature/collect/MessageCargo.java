package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.feature.Cargo;
import io.echofield.swarmkit.feature.Manifest;
import io.echofield.swarmkit.feature.Parcel;
import io.echofield.swarmkit.feature.PieceTransport;
import io.echofield.swarmkit.feature.ProtoBytes;
import io.echofield.swarmkit.feature.Shipment;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lets vans and drives carry the batches, reports and receipts of sources of messages. It hands
 * each call to the thread of its source or of the publisher.
 */
final class MessageCargo implements Cargo {
  private static final String KIND = "messages";

  private final CollectHost host;
  private final CollectFeature collect;

  MessageCargo(CollectHost host, CollectFeature collect) {
    this.host = host;
    this.collect = collect;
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
    Optional<CollectService> service = collect.service();
    if (service.isEmpty()) {
      return List.of();
    }
    List<Shipment> all = new ArrayList<>();
    collect
        .base()
        .ifPresent(
            base ->
                service
                    .get()
                    .runners(TopicRunner.class)
                    .forEach(runner -> all.add(new SpoolShipment(runner, base))));
    for (KnownSource source : service.get().receivedSources()) {
      if (source.getSummary().hasMessages() && source.getCarried().getAwaitsReceipt()) {
        all.add(new OwedReceipt(source));
      }
    }
    return all;
  }

  private Optional<TopicRunner> source(Parcel parcel) {
    return collect.service().flatMap(service -> service.runner(parcel.name(), TopicRunner.class));
  }

  private PublisherRunner publisher() throws IOException {
    return collect
        .activeService()
        .flatMap(CollectService::publisher)
        .orElseThrow(() -> new IOException("collect is starting"));
  }

  private boolean isBase(Author member) {
    return host.member(member).filter(Member::hasAuthority).isPresent();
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
      Optional<TopicRunner> source = source(first);
      return source.isPresent() ? source.get().carry(spool -> spool.obsolete(parcels)) : List.of();
    }
    return isBase(first.origin())
            && host.receiver()
                .filter(receiver -> receiver.hasSettled(first.destination(), first.name()))
                .isEmpty()
        ? List.of()
        : parcels;
  }

  @Override
  public Need need(Parcel parcel) throws IOException {
    if (!CollectSource.isLegalName(parcel.name())) {
      return Need.NEVER;
    } else if (parcel.isStatus()) {
      return parcel.size() <= PieceTransport.NOTE_BYTES_MAX ? Need.NOW : Need.NEVER;
    }
    SourceKey key = keyOf(parcel);
    return isBase(parcel.destination())
        ? publisher().carry(batches -> batches.need(key, parcel))
        : Need.NEVER;
  }

  @Override
  public boolean unload(Parcel parcel, Manifest.Content content) throws IOException {
    SourceKey key = keyOf(parcel);
    Bytes bytes = content.read(0, parcel.size());
    if (!parcel.isStatus()) {
      return publisher().carry(batches -> batches.unload(key, parcel, bytes));
    }
    CollectNote note =
        ProtoBytes.decode(bytes, CollectNote.parser()).orElse(CollectNote.getDefaultInstance());
    if (note.hasReport() && isBase(parcel.destination())) {
      return publisher()
          .carry(
              batches -> {
                batches.onReport(key, parcel, note);
                return true;
              });
    } else if (note.hasBatchReceipt()
        && isBase(parcel.origin())
        && collect.hasSource(parcel.name(), TopicSource.class)) {
      return source(parcel)
          .orElseThrow(() -> new IOException("collect is starting"))
          .carry(
              spool -> {
                spool.onReceipt(note);
                return true;
              });
    }
    return true;
  }

  /** The receipt for a source whose messages come by carriers. */
  private final class OwedReceipt implements Shipment {
    private final KnownSource source;

    OwedReceipt(KnownSource source) {
      this.source = source;
    }

    @Override
    public Heading heading() {
      return MessageCargo.heading(
          new Author(ProtoBytes.bytes(source.getCarried().getStation())), source.getSource());
    }

    @Override
    public long revision() {
      return source.hashCode();
    }

    @Override
    public Optional<Bytes> status() throws IOException {
      SourceKey key = new SourceKey(source.getStation(), source.getSource());
      return publisher().carry(batches -> batches.receipt(key));
    }
  }
}
