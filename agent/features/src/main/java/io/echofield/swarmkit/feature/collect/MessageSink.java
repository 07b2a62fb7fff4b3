package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.BatchReceipt;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The base's side of sending messages over links: it answers reports, and downloads large batches.
 * Not thread-safe.
 */
final class MessageSink implements AutoCloseable {
  /** A download is given up if its source has not repeated the offer for this long. */
  private static final long ABANDONED_MILLIS = 900_000;

  private final FileTree tree;
  private final BatchPublishers publishers;
  private final SourceRegistry registry;
  private final PieceTransport transport;
  private final NoteSender notes;
  private final Executor ownThread;
  private final LongSupplier clock;
  private final Map<SourceKey, Arrival> arrivals = new LinkedHashMap<>();

  private record Request(
      Author author, SourceKey key, long serial, BatchOffer offer, long millis) {}

  /**
   * The download of a batch. It stays open after completion, so that the next one inherits its
   * request window.
   */
  private static final class Arrival {
    private Request request;
    private PieceTransport.Fetching fetching;
    private boolean ended;
  }

  /** {@code ownThread} runs work later, on the thread that calls this object. */
  MessageSink(
      FileTree tree,
      BatchPublishers publishers,
      SourceRegistry registry,
      PieceTransport transport,
      NoteSender notes,
      Executor ownThread,
      LongSupplier clock) {
    this.tree = tree;
    this.publishers = publishers;
    this.registry = registry;
    this.transport = transport;
    this.notes = notes;
    this.ownThread = ownThread;
    this.clock = clock;
  }

  /** Handles a verified report of a member. */
  void onReport(Author author, NodeId station, CollectNote note) {
    SourceKey key = new SourceKey(station.text(), note.getSource());
    SourceReport report = note.getReport();
    Request request =
        new Request(author, key, note.getSerial(), report.getBatch(), clock.getAsLong());
    if (registry.recordReport(key.station(), key.source(), report.getSummary())) {
      answer(
          request,
          publisher ->
              report.hasBatch() ? take(request, publisher) : Optional.of(publisher.receipt(true)));
    }
  }

  /** Returns the receipt for an offer; empty while its batch is being downloaded. */
  private Optional<BatchReceipt.Builder> take(Request request, BatchPublisher publisher)
      throws IOException {
    BatchOffer offer = request.offer();
    if (!offer.hasDownload()) {
      publisher.publish(new MessageBatch(offer, ProtoBytes.bytes(offer.getContent())));
    } else if (publisher.consider(offer)) {
      download(request, tree.locate(publisher.folder()));
      return Optional.empty();
    }
    return Optional.of(
        publisher.receipt(offer.hasDownload()).setPublished(publisher.hasPublished(offer)));
  }

  private void download(Request request, Path folder) {
    Arrival current = arrivals.get(request.key());
    if (current != null && !current.ended && current.request.offer().equals(request.offer())) {
      current.request = request;
      current.fetching.retry();
      return;
    }
    PieceOffer piece = request.offer().getDownload();
    Arrival arrival = new Arrival();
    arrival.request = request;
    arrival.fetching =
        transport.fetch(
            new PieceTransport.Wanted(
                request.author(),
                ProtoBytes.bytes(piece.getId()),
                piece.getSize(),
                piece.getMetered(),
                folder),
            result -> ownThread.execute(() -> onFetched(arrival, result)));
    stop(request.key());
    arrivals.put(request.key(), arrival);
  }

  private void onFetched(Arrival arrival, PieceTransport.FetchResult result) {
    Request request = arrival.request;
    if (arrival.equals(arrivals.get(request.key()))) {
      arrival.ended = true;
      answer(request, publisher -> Optional.of(conclude(request.offer(), result, publisher)));
    }
  }

  private BatchReceipt.Builder conclude(
      BatchOffer offer, PieceTransport.FetchResult result, BatchPublisher publisher)
      throws IOException {
    return switch (result.kind()) {
      case COMPLETE -> publishDownload(offer, publisher);
      case CHANGED -> publisher.receipt(true);
      case METERED -> publisher.receipt(true).setHold(CollectHold.METERED);
      case BUDGET -> publisher.receipt(true).setHold(CollectHold.BUDGET);
      case FAILED -> throw new IOException(result.detail());
    };
  }

  private BatchReceipt.Builder publishDownload(BatchOffer offer, BatchPublisher publisher)
      throws IOException {
    String path = TreePaths.child(publisher.folder(), PieceTransport.PIECE_FILE);
    Bytes content;
    try (FileTree.Handle file = tree.openToRead(path)) {
      content = file.read(0, offer.getDownload().getSize());
    }
    tree.delete(path);
    publisher.publish(new MessageBatch(offer, content));
    return publisher.receipt(true).setPublished(publisher.hasPublished(offer));
  }

  private void answer(
      Request request, CallQueue.Work<BatchPublisher, Optional<BatchReceipt.Builder>> work) {
    publishers
        .attempt(request.key(), work)
        .orElse(Optional.of(BatchReceipt.newBuilder().setHold(CollectHold.NOT_PUBLISHED)))
        .ifPresent(
            receipt ->
                notes.send(
                    request.author(),
                    CollectNote.newBuilder()
                        .setSource(request.key().source())
                        .setSerial(request.serial())
                        .setBatchReceipt(receipt)
                        .build()));
  }

  /** Stops the downloads of sources that have fallen silent, and returns whether others remain. */
  boolean stopAbandoned() {
    for (Arrival arrival : List.copyOf(arrivals.values())) {
      if (clock.getAsLong() - arrival.request.millis() > ABANDONED_MILLIS) {
        stop(arrival.request.key());
      }
    }
    return !arrivals.isEmpty();
  }

  private void stop(SourceKey key) {
    Optional.ofNullable(arrivals.remove(key)).ifPresent(arrival -> arrival.fetching.close());
  }

  @Override
  public void close() {
    List.copyOf(arrivals.keySet()).forEach(this::stop);
  }
}
