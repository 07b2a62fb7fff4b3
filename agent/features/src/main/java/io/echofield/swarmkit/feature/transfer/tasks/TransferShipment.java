package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.Sender;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.carry.TransferRange;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.Optional;

/**
 * The file of a transfer that this node sends. Each parcel repeats its list of hashes, which a
 * reader forgets at a restart.
 */
final class TransferShipment implements Shipment {
  private final Heading heading;
  private final Transfer transfer;
  private final Offers offers;
  private final long confirmedBytes;

  TransferShipment(Heading heading, Transfer transfer, Offers offers, long confirmedBytes) {
    this.heading = heading;
    this.transfer = transfer;
    this.offers = offers;
    this.confirmedBytes = confirmedBytes;
  }

  @Override
  public Heading heading() {
    return heading;
  }

  @Override
  public long revision() {
    return Objects.hash(
        confirmedBytes, offers.preparedSource(transfer.key()).map(Offers.Source::id));
  }

  @Override
  public long waitingBytes() {
    long size =
        offers
            .preparedSource(transfer.key())
            .map(source -> source.manifest().size())
            .orElse(transfer.numberParameter(Transfer.SIZE, 0, Long.MAX_VALUE));
    return Math.max(0, size - confirmedBytes);
  }

  @Override
  public long start() throws IOException {
    if (transfer.kind() != TransferKind.PUT && offers.isPreparing(transfer.key())) {
      throw new IOException("preparing " + transfer.subject());
    }
    return usableBytes(confirmedBytes, offers.preparedSource(transfer.key()));
  }

  /**
   * Returns 0 if the reader's progress lies beyond the end of the file, which has shrunk before it
   * was prepared again.
   */
  static long usableBytes(long confirmedBytes, Optional<Offers.Source> prepared) {
    boolean hasShrunk =
        confirmedBytes != Long.MAX_VALUE
            && prepared.isPresent()
            && confirmedBytes > prepared.get().manifest().size();
    return hasShrunk ? 0 : confirmedBytes;
  }

  @Override
  public Optional<Packed> pack(long start, int bytesMax) throws IOException {
    if (start > TransferMessage.FILE_BYTES_MAX) {
      return Optional.empty();
    }
    try {
      Optional<Offers.Source> source = offers.sourceOf(transfer);
      return source.isEmpty() || start > source.get().manifest().size()
          ? Optional.empty()
          : Optional.of(range(source.get(), start, bytesMax));
    } catch (ClosedChannelException e) {
      throw e;
    } catch (IOException e) {
      return Optional.of(gone(start));
    }
  }

  /** Returns whole pieces of the file, because the reader keeps only those over a restart. */
  private static Packed range(Offers.Source source, long from, int bytesMax) throws IOException {
    Manifest file = source.manifest();
    long pieceBytes = Manifest.pieceBytes(file.size());
    long start = from - from % pieceBytes;
    long end =
        Math.min(
            file.size(),
            start + Math.max(1, (bytesMax - file.hashes().size()) / pieceBytes) * pieceBytes);
    Manifest part = new Manifest(end - start, file.hashes());
    Manifest.Content content =
        (offset, length) ->
            Sender.range(
                part, (at, count) -> source.content().read(start + at, count), offset, length);
    TransferRange details =
        TransferRange.newBuilder()
            .setSize(file.size())
            .setFile(ProtoBytes.proto(source.id()))
            .setAttributes(source.attributes())
            .build();
    return new Packed(
        start,
        end == file.size() ? end + 1 : end,
        ProtoBytes.encode(details),
        Manifest.of(file.hashes().size() + part.size(), content),
        content);
  }

  @Override
  public Optional<Packed> substitute(Packed lost) throws IOException {
    // The copy of a put never changes, so only the carrier can be at fault.
    return transfer.kind() == TransferKind.PUT
        ? Optional.empty()
        : pack(lost.start(), (int) lost.manifest().size());
  }

  private static Packed gone(long start) throws IOException {
    return Packed.of(
        start,
        Long.MAX_VALUE,
        ProtoBytes.encode(TransferRange.newBuilder().setGone(true).build()),
        Bytes.EMPTY);
  }
}
