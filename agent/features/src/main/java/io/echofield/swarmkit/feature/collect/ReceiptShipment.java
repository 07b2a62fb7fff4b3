package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiFunction;

/** The receipt for a source whose data comes by carriers. */
final class ReceiptShipment implements Shipment {
  private final KnownSource source;
  private final BiFunction<Author, String, Heading> headings;
  private final Issuer issuer;

  /** Makes the receipt; empty while the disk cannot be read. */
  interface Issuer {
    Optional<Bytes> issue() throws IOException;
  }

  ReceiptShipment(KnownSource source, BiFunction<Author, String, Heading> headings, Issuer issuer) {
    this.source = source;
    this.headings = headings;
    this.issuer = issuer;
  }

  @Override
  public Heading heading() {
    return headings.apply(
        new Author(ProtoBytes.bytes(source.getCarried().getStation())), source.getSource());
  }

  @Override
  public long revision() {
    return source.hashCode();
  }

  @Override
  public Optional<Bytes> status() throws IOException {
    return issuer.issue();
  }
}
