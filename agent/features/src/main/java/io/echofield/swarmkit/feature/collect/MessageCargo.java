package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.PieceTransport;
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
final class MessageCargo extends SourceCargo {
  private static final String KIND = "messages";

  private final CollectFeature collect;

  MessageCargo(DeliveryHost host, CollectFeature collect) {
    super(host, PieceTransport.NOTE_BYTES_MAX);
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
        SourceKey key = new SourceKey(source.getStation(), source.getSource());
        all.add(
            new ReceiptShipment(
                source,
                MessageCargo::heading,
                () -> publisher().carry(batches -> batches.receipt(key))));
      }
    }
    return all;
  }

  private Optional<TopicRunner> source(String name) {
    return collect.service().flatMap(service -> service.runner(name, TopicRunner.class));
  }

  private PublisherRunner publisher() throws IOException {
    return collect
        .activeService()
        .flatMap(CollectService::publisher)
        .orElseThrow(SourceCargo::starting);
  }

  @Override
  boolean hasSource(String name) {
    return collect.hasSource(name, TopicSource.class);
  }

  @Override
  List<Parcel> obsoleteData(String name, List<Parcel> parcels) throws IOException {
    Optional<TopicRunner> source = source(name);
    return source.isPresent() ? source.get().carry(spool -> spool.obsolete(parcels)) : List.of();
  }

  @Override
  Need needData(SourceKey key, Parcel parcel) throws IOException {
    return publisher().carry(batches -> batches.need(key, parcel));
  }

  @Override
  boolean unloadData(SourceKey key, Parcel parcel, Manifest.Content content) throws IOException {
    Bytes bytes = content.read(0, parcel.size());
    return publisher().carry(batches -> batches.unload(key, parcel, bytes));
  }

  @Override
  boolean unloadReport(SourceKey key, Parcel parcel, CollectNote note) throws IOException {
    return publisher()
        .carry(
            batches -> {
              batches.onReport(key, parcel, note);
              return true;
            });
  }

  @Override
  boolean unloadReceipt(Parcel parcel, CollectNote note) throws IOException {
    return source(parcel.name())
        .orElseThrow(SourceCargo::starting)
        .carry(
            spool -> {
              spool.onReceipt(note);
              return true;
            });
  }
}
