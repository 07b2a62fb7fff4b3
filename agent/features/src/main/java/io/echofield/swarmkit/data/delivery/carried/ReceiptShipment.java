package io.echofield.swarmkit.data.delivery.carried;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.base.SinkExchange;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.Optional;

/** The receipt for a source whose data comes by carriers. */
final class ReceiptShipment implements Shipment {
  private final KnownSource source;
  private final Confined<SinkExchange> sink;

  ReceiptShipment(KnownSource source, Confined<SinkExchange> sink) {
    this.source = source;
    this.sink = sink;
  }

  @Override
  public Heading heading() {
    return SourceKind.of(source.getSummary())
        .heading(
            new Author(ProtoBytes.bytes(source.getCarried().getStation())), source.getSource());
  }

  @Override
  public long revision() {
    return source.hashCode();
  }

  @Override
  public Optional<Bytes> status() throws IOException {
    return sink.call(exchange -> exchange.carriedReceipt(source));
  }
}
