package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.feature.Manifest;
import io.echofield.swarmkit.feature.transfer.TransferRouter.NextHop;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.Daemons;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers requests with parts, and passes on the messages of other nodes, one after the other. It
 * remembers nothing: what is lost is requested again. Its thread exists only while it has work.
 */
final class Sender implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Sender.class);

  /** Maximum total size of the queued messages; further ones are dropped. */
  private static final int WAITING_BYTES_MAX = 4 << 20;

  private static final int MESSAGE_BYTES = 1_024;

  /** Longest wait for room on a link. */
  private static final long ROOM_MILLIS_MAX = 1_000;

  private static final long ROOM_LOOK_MILLIS = 2;

  private final TransferRouter router;
  private final Offers offers;
  private final ProgressBoard board;
  private final ExecutorService thread = Daemons.onDemand("transfer-sender");

  /** Reads pieces apart, so that a slow data disk delays neither logs nor forwarded packets. */
  private final ExecutorService pieceThread = Daemons.onDemand("piece-sender");

  private final Semaphore room = new Semaphore(WAITING_BYTES_MAX);

  /**
   * For each node, until when messages for it are dropped, so that its dead link delays no others.
   */
  private final Map<Author, Long> stuck = new ConcurrentHashMap<>();

  private interface Work {
    void run() throws InterruptedException;
  }

  Sender(TransferRouter router, Offers offers, ProgressBoard board) {
    this.router = router;
    this.offers = offers;
    this.board = board;
  }

  /** Queues a request for this node, or any message for another. Never blocks. */
  void take(TransferMessage message) {
    submit(thread, message, () -> handle(message));
  }

  /** Queues a request for a piece. Never blocks. */
  void servePiece(TransferMessage message, Manifest manifest, Manifest.Content content) {
    submit(pieceThread, message, () -> answerPiece(message, manifest, content));
  }

  private void submit(Executor executor, TransferMessage message, Work work) {
    int bytes = MESSAGE_BYTES + (message.content() instanceof Part part ? part.bytes().size() : 0);
    if (room.tryAcquire(bytes)) {
      executor.execute(
          () -> {
            room.release(bytes);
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

  private void handle(TransferMessage message) throws InterruptedException {
    if (router.isOwn(message)) {
      serve(message, (Request) message.content());
    } else if (message.hops() < HistoryWire.HOPS_MAX) {
      pass(message);
    }
  }

  private void answerPiece(TransferMessage message, Manifest manifest, Manifest.Content content)
      throws InterruptedException {
    Optional<NextHop> back = router.back(message.from());
    try {
      if (back.isPresent()) {
        answer(message, manifest, content, back.get());
      }
    } catch (IOException e) {
      refuseAsGone(message, back);
    }
  }

  private void serve(TransferMessage message, Request request) throws InterruptedException {
    Optional<NextHop> back = router.back(message.from());
    try {
      Optional<Offers.Source> source = offers.of(message);
      if (source.isEmpty() || back.isEmpty()) {
        return;
      } else if (request.file().isEmpty() || !source.get().id().startsWith(request.file())) {
        router.send(back, offers.offer(source.get()));
        return;
      }
      long size = source.get().manifest().size();
      Optional<Refusal> refusal = router.cost(back.get(), request);
      board.update(message.task().key(), size - Math.min(size, request.missing()), size, refusal);
      answer(message, source.get().manifest(), source.get().content(), back.get());
    } catch (IOException e) {
      refuseAsGone(message, back);
    }
  }

  private void refuseAsGone(TransferMessage message, Optional<NextHop> back) {
    if (!Thread.currentThread().isInterrupted()) {
      router.send(back, message.reply(Refusal.GONE));
    }
  }

  /** Sends the requested parts, or the reason why the link may not carry them. */
  private void answer(
      TransferMessage message, Manifest manifest, Manifest.Content content, NextHop back)
      throws IOException, InterruptedException {
    Request request = ((Request) message.content()).within(back.partBytesMax());
    Optional<Refusal> refusal = router.cost(back, request);
    if (refusal.isPresent()) {
      router.send(Optional.of(back), message.reply(refusal.get()));
      return;
    }
    Bytes bytes = range(manifest, content, request.offset(), request.length());
    boolean sent = true;
    for (int at = 0; at < bytes.size() && sent; at += request.partBytes()) {
      Bytes slice = bytes.slice(at, Math.min(bytes.size(), at + request.partBytes()));
      sent = send(back, message.reply(new Part(request.round(), request.offset() + at, slice)));
    }
  }

  /** Returns a range of the stream, which has the hashes and then the content. */
  private static Bytes range(Manifest manifest, Manifest.Content content, long offset, int length)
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

  private void pass(TransferMessage message) throws InterruptedException {
    TransferMessage.Content content = message.content();
    boolean answers = content instanceof Part || content instanceof Refusal;
    Optional<NextHop> nextHop = answers ? router.back(message.to()) : router.to(message.to());
    if (content instanceof Request request) {
      Optional<NextHop> back = router.back(message.from());
      Optional<Refusal> refusal =
          nextHop.isEmpty() || back.isEmpty()
              ? Optional.of(Refusal.UNREACHABLE)
              : router.cost(nextHop.get(), request).or(() -> router.cost(back.get(), request));
      if (refusal.isPresent()) {
        router.send(back, message.reply(refusal.get()));
        return;
      }
      content = request.within(Math.min(nextHop.get().partBytesMax(), back.get().partBytesMax()));
    }
    TransferMessage passed =
        new TransferMessage(
            message.from(),
            message.to(),
            message.hops() + 1,
            message.task(),
            message.attempt(),
            content);
    boolean unused = nextHop.isPresent() && send(nextHop.get(), passed);
  }

  private boolean send(NextHop nextHop, TransferMessage message) throws InterruptedException {
    long start = LinkThread.monoMillis();
    stuck.values().removeIf(until -> until < start);
    long end = stuck.containsKey(message.to()) ? start : start + ROOM_MILLIS_MAX;
    BooleanSupplier attempt = router.sending(nextHop, message);
    while (!attempt.getAsBoolean()) {
      if (LinkThread.monoMillis() >= end) {
        stuck.putIfAbsent(message.to(), end + ROOM_MILLIS_MAX);
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(ROOM_LOOK_MILLIS);
    }
    return true;
  }

  @Override
  public void close() {
    thread.shutdownNow();
    pieceThread.shutdownNow();
  }
}
