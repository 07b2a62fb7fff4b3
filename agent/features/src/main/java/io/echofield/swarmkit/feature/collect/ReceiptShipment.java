package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.feature.ProtoBytes;
import io.echofield.swarmkit.feature.Shipment;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.Optional;

/** The receipt for a source whose data comes by carriers. */
final class ReceiptShipment implements Shipment {
  private final CollectHost.Receiver runner;
  private final KnownSource source;

  ReceiptShipment(CollectHost.Receiver runner, KnownSource source) {
    this.runner = runner;
    this.source = source;
  }

  @Override
  public Heading heading() {
    return CollectCargo.heading(
        new Author(ProtoBytes.bytes(source.getCarried().getStation())), source.getSource());
  }

  @Override
  public long revision() {
    return source.hashCode();
  }

  @Override
  public Optional<Bytes> status() throws IOException {
    return runner.carry(receiver -> receiver.receipt(source));
  }
}
