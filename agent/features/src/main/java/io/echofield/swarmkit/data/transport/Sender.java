package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.TransferRouter.NextHop;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.HistoryWire;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves data requests and forwards other nodes' messages, one at a time. It keeps no
 * retransmission state, because receivers request lost data again. Its thread exists only while it
 * has work.
 */
public final class Sender implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Sender.class);

  /** Maximum total size of the queued messages; further ones are dropped. */
  private static final int QUEUED_BYTES_MAX = 4 << 20;

  private static final int MESSAGE_OVERHEAD_BYTES = 1_024;

  /** Maximum time to wait for space in a link's send queue. */
  private static final long SEND_TIMEOUT_MILLIS = 1_000;

  private static final long SEND_RETRY_MILLIS = 2;

  private final TransferRouter router;
  private final PartPacker packer = new PartPacker(System::nanoTime);

  private final Worker executor = new Worker("transfer-sender", () -> {});

  /**
   * A separate thread for reading pieces, so that a slow data disk delays neither logs nor
   * forwarded packets.
   */
  private final Worker pieceThread = new Worker("piece-sender", () -> {});

  private final Semaphore queueCapacity = new Semaphore(QUEUED_BYTES_MAX);
  private final Semaphore pieceQueueCapacity = new Semaphore(QUEUED_BYTES_MAX);

  /**
   * The time until which messages to each node are dropped, so that one dead link does not delay
   * other nodes.
   */
  private final Map<Author, Long> blockedUntilByNode = new ConcurrentHashMap<>();

  private interface Work {
    void run() throws InterruptedException;
  }

  /** A file whose stream can be requested. */
  public record Served(Manifest manifest, Manifest.Content content) {}

  /** Finds the files of a client. Called on the sender's thread. */
  public interface Catalogue {
    /**
     * Returns the file for a request; empty if no parts are to be sent.
     *
     * @throws IOException if the file no longer exists
     */
    Optional<Served> find(TransferMessage request, NextHop returnHop) throws IOException;
  }

  public Sender(TransferRouter router) {
    this.router = router;
  }

  /** Queues a message for another node. Never blocks. */
  void forward(TransferMessage message) {
    if (message.hops() < HistoryWire.HOPS_MAX) {
      submit(executor, queueCapacity, message, () -> passOn(message));
    }
  }

  /** Queues a request for a file. Never blocks. */
  public void serve(TransferMessage request, Catalogue catalogue) {
    submit(executor, queueCapacity, request, () -> answer(request, catalogue));
  }

  /** Queues a request for a piece. Never blocks. */
  void servePiece(TransferMessage request, Served piece) {
    submit(
        pieceThread,
        pieceQueueCapacity,
        request,
        () -> answer(request, (any, hop) -> Optional.of(piece)));
  }

  private static void submit(
      Executor executor, Semaphore capacity, TransferMessage message, Work work) {
    int bytes =
        MESSAGE_OVERHEAD_BYTES + (message.content() instanceof Part part ? part.bytes().size() : 0);
    if (capacity.tryAcquire(bytes)) {
      executor.execute(() -> {
        capacity.release(bytes);
        run(work);
      });
    }
  }

  private static void run(Work work) {
    try {
      work.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      // Queries fail while the node is stopping.
      LOG.debug("transfer=not-served reason=\"{}\"", e.toString());
    }
  }

  private void answer(TransferMessage request, Catalogue catalogue) throws InterruptedException {
    Optional<NextHop> returnHop = router.returnRouteTo(request.from());
    if (returnHop.isEmpty()) {
      return;
    }
    try {
      Optional<Served> file = catalogue.find(request, returnHop.get());
      if (file.isPresent()) {
        sendParts(request, file.get(), returnHop.get());
      }
    } catch (IOException e) {
      if (!Thread.currentThread().isInterrupted()) {
        router.send(returnHop, request.reply(Refusal.GONE));
      }
    }
  }

  /** Sends the requested parts, or the reason why the link may not carry them. */
  private void sendParts(TransferMessage message, Served file, NextHop returnHop)
      throws IOException, InterruptedException {
    Request request = returnHop.adapt((Request) message.content());
    Optional<Refusal> refusal = router.checkCost(returnHop, request);
    if (refusal.isPresent()) {
      router.send(Optional.of(returnHop), message.reply(refusal.get()));
      return;
    }
    Bytes bytes = range(file.manifest(), file.content(), request.offset(), request.length());
    boolean sent = true;
    for (int at = 0; at < bytes.size() && sent; at += request.partBytes()) {
      Bytes slice = bytes.slice(at, Math.min(bytes.size(), at + request.partBytes()));
      sent = send(returnHop, message.reply(packer.pack(request, request.offset() + at, slice)));
    }
  }

  /** Returns a range of the stream, which has the hashes and then the content. */
  public static Bytes range(Manifest manifest, Manifest.Content content, long offset, int length)
      throws IOException {
    Bytes hashes = manifest.hashes();
    long end = Math.min(offset + length, hashes.size() + manifest.size());
    Bytes head =
        offset < hashes.size()
            ? hashes.slice((int) offset, (int) Math.min(end, hashes.size()))
            : Bytes.EMPTY;
    long from = Math.max(offset, hashes.size());
    return end <= from ? head : head.concat(content.read(from - hashes.size(), (int) (end - from)));
  }

  private void passOn(TransferMessage message) throws InterruptedException {
    TransferMessage.Content content = message.content();
    boolean answers = content instanceof Part || content instanceof Refusal;
    Optional<NextHop> nextHop =
        answers ? router.returnRouteTo(message.to()) : router.routeTo(message.to());
    if (content instanceof Request request) {
      Optional<NextHop> returnHop = router.returnRouteTo(message.from());
      Optional<Refusal> refusal =
          nextHop.isEmpty() || returnHop.isEmpty()
              ? Optional.of(Refusal.UNREACHABLE)
              : router
                  .checkCost(nextHop.get(), request)
                  .or(() -> router.checkCost(returnHop.get(), request));
      if (refusal.isPresent()) {
        router.send(returnHop, message.reply(refusal.get()));
        return;
      }
      content = nextHop.get().adapt(returnHop.get().adapt(request));
    }
    TransferMessage passed =
        StreamId.of(message).message(message.from(), message.to(), message.hops() + 1, content);
    var _ = nextHop.isPresent() && send(nextHop.get(), passed);
  }

  private boolean send(NextHop nextHop, TransferMessage message) throws InterruptedException {
    long start = LinkThread.monoMillis();
    blockedUntilByNode.values().removeIf(until -> until < start);
    long end = blockedUntilByNode.containsKey(message.to()) ? start : start + SEND_TIMEOUT_MILLIS;
    BooleanSupplier attempt = router.sendAttempt(nextHop, message);
    while (!attempt.getAsBoolean()) {
      if (LinkThread.monoMillis() >= end) {
        blockedUntilByNode.putIfAbsent(message.to(), end + SEND_TIMEOUT_MILLIS);
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(SEND_RETRY_MILLIS);
    }
    return true;
  }

  @Override
  public void close() {
    executor.close();
    pieceThread.close();
  }
}
