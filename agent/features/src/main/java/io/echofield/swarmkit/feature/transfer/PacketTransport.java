package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import java.util.function.BiConsumer;

/**
 * Creates and connects the parts of the transport. It forwards packets and moves pieces; other
 * clients register with the router. Thread-safe.
 */
final class PacketTransport implements AutoCloseable {
  private final Sender sender;
  private final DownloadLoop loop;
  private final PieceExchange pieces;

  /** {@code noteListener} gets each note with its claimed author, and must not block. */
  PacketTransport(TransferRouter router, BiConsumer<Author, Bytes> noteListener) {
    sender = new Sender(router);
    loop = new DownloadLoop(router);
    pieces = new PieceExchange(router, sender, loop, noteListener);
    router.forwardWith(sender::forward);
    router.deliverTo(StreamId.Kind.PIECE, pieces::onRequest, pieces::onMessage);
  }

  Sender sender() {
    return sender;
  }

  DownloadLoop loop() {
    return loop;
  }

  PieceTransport pieces() {
    return pieces;
  }

  @Override
  public void close() {
    sender.close();
    loop.close();
  }
}
