package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.function.BiConsumer;

/**
 * Creates and connects the parts of the transport. It forwards packets and moves pieces; other
 * clients register with the router. Thread-safe.
 */
public final class PacketTransport implements AutoCloseable {
  private final Sender sender;
  private final DownloadLoop loop;
  private final PieceExchange pieces;

  /** {@code noteListener} gets each note with its claimed author, and must not block. */
  public PacketTransport(TransferRouter router, BiConsumer<Author, Bytes> noteListener) {
    sender = new Sender(router);
    loop = new DownloadLoop(router);
    pieces = new PieceExchange(router, sender, loop, noteListener);
    router.forwardWith(sender::forward);
    router.deliverTo(StreamId.Kind.PIECE, pieces::onRequest, pieces::onMessage);
  }

  public Sender sender() {
    return sender;
  }

  public DownloadLoop loop() {
    return loop;
  }

  public PieceTransport pieces() {
    return pieces;
  }

  @Override
  public void close() {
    sender.close();
    loop.close();
  }
}
