package io.echofield.swarmkit.feature.collect.messages.base;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.Sink;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.collect.messages.MessageBatch;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.BatchReceipt;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.RowStatus;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Takes the batches of all sources of messages, each by its own {@link BatchReceiver}. */
public final class MessageSink implements Sink {

  /** Maximum number of open sources. Others are read from the disk again. */
  private static final int OPEN_MAX = 1_024;

  private final FileTree tree;
  private final MessageOutlet outlet;
  private final SourceRegistry registry;
  private final LongSupplier clock;
  private final Optional<Confined<RowStore>> store;
  private final Runnable onClose;
  private final Map<SourceKey, BatchReceiver> open = BoundedMap.lru(OPEN_MAX);

  /** Unlike a receiver, a queue outlives a failure. */
  private final Map<SourceKey, RowQueue> queues = BoundedMap.lru(OPEN_MAX);

  private boolean started;

  /**
   * Creates a sink.
   *
   * @param store empty if the files are switched off
   * @param onClose ends the store's thread
   */
  public MessageSink(
      FileTree tree,
      MessageOutlet outlet,
      Optional<Confined<RowStore>> store,
      Runnable onClose,
      SourceRegistry registry,
      LongSupplier clock) {
    this.tree = tree;
    this.store = store;
    this.onClose = onClose;
    this.outlet = outlet;
    this.registry = registry;
    this.clock = clock;
  }

  @Override
  public boolean isValid(SourceReport report) {
    return !report.hasBatch() || MessageBatch.isValid(report.getBatch());
  }

  @Override
  public boolean isValid(Parcel parcel) {
    return MessageBatch.offerOf(parcel).isPresent();
  }

  @Override
  public Optional<CollectNote.Builder> onReport(
      SourceKey key, SourceReport report, Fetcher fetcher) {
    return attempt(key, receiver -> take(key, report, fetcher, receiver))
        .orElse(Optional.of(notPublished()))
        .map(MessageSink::note);
  }

  /** Returns the receipt for a report; empty while its batch is being downloaded. */
  private Optional<BatchReceipt.Builder> take(
      SourceKey key, SourceReport report, Fetcher fetcher, BatchReceiver receiver)
      throws IOException {
    BatchOffer offer = report.getBatch();
    if (!report.hasBatch()) {
      return Optional.of(receiver.receipt());
    } else if (!offer.hasDownload()) {
      return Optional.of(receiver.take(offer, Optional.of(ProtoBytes.bytes(offer.getContent()))));
    } else if (receiver.wants(offer)) {
      if (!fetcher.resume()) {
        fetcher.start(offer.getDownload(), tree.locate(key.folder()));
      }
      return Optional.empty();
    }
    return Optional.of(receiver.take(offer, Optional.empty()));
  }

  @Override
  public CollectNote.Builder onFetched(
      SourceKey key, SourceReport report, PieceTransport.FetchResult result) {
    return note(
        attempt(key, receiver -> conclude(key, report.getBatch(), result, receiver))
            .orElse(notPublished()));
  }

  private BatchReceipt.Builder conclude(
      SourceKey key, BatchOffer offer, PieceTransport.FetchResult result, BatchReceiver receiver)
      throws IOException {
    return switch (result.kind()) {
      case COMPLETE -> receiver.take(offer, Optional.of(takeDownload(key, offer)));
      case CHANGED -> receiver.receipt();
      case METERED -> receiver.receipt().setHold(CollectHold.METERED);
      case BUDGET -> receiver.receipt().setHold(CollectHold.BUDGET);
      case FAILED -> throw new IOException(result.detail());
    };
  }

  private Bytes takeDownload(SourceKey key, BatchOffer offer) throws IOException {
    String path = TreePaths.child(key.folder(), PieceTransport.PIECE_FILE);
    Bytes content;
    try (FileTree.Handle file = tree.openToRead(path)) {
      content = file.read(0, offer.getDownload().getSize());
    }
    tree.delete(path);
    return content;
  }

  /** Even a report without messages can show that rows are lost. */
  @Override
  public boolean onCarriedReport(
      SourceKey key, SourceReport report, Parcel parcel, boolean outdated) {
    checkRows(key);
    return false;
  }

  @Override
  public Cargo.Need need(SourceKey key, Parcel parcel) {
    BatchOffer offer = MessageBatch.offerOf(parcel).orElseThrow();
    return attempt(key, receiver -> receiver.need(parcel, offer)).orElse(Cargo.Need.LATER);
  }

  @Override
  public boolean unload(SourceKey key, Parcel parcel, Optional<Manifest.Content> content)
      throws IOException {
    if (content.isEmpty()) {
      return true;
    }
    MessageBatch batch =
        new MessageBatch(
            MessageBatch.offerOf(parcel).orElseThrow(), content.get().read(0, parcel.size()));
    return attempt(key, receiver -> receiver.unload(parcel, batch)).orElse(false);
  }

  @Override
  public Optional<CollectNote.Builder> carriedReceipt(KnownSource source) {
    return attempt(SourceKey.of(source), receiver -> note(receiver.receipt()));
  }

  /** The first call opens all known sources, so that no torn row waits for its station's return. */
  @Override
  public long step() {
    if (!started) {
      started = true;
      registry.all().stream()
          .filter(source -> source.getSummary().hasMessages())
          .map(SourceKey::of)
          .forEach(this::checkRows);
    }
    long dueMillis = Long.MAX_VALUE;
    for (RowQueue queue : queues.values()) {
      if (clock.getAsLong() >= queue.dueMillis()) {
        queue.flush();
      }
      dueMillis = Math.min(dueMillis, queue.dueMillis());
    }
    return dueMillis == Long.MAX_VALUE ? dueMillis : dueMillis - clock.getAsLong();
  }

  /** The last counts of a removed source can show that rows are lost. */
  @Override
  public void forget(SourceKey key) {
    if (registry.get(key).getSummary().hasMessages()) {
      checkRows(key);
    }
  }

  private void checkRows(SourceKey key) {
    if (store.isPresent()) {
      var _ = attempt(key, BatchReceiver::receipt);
    } else {
      registry.recordRows(key, RowStatus.getDefaultInstance());
    }
  }

  private static BatchReceipt.Builder notPublished() {
    return BatchReceipt.newBuilder().setHold(CollectHold.NOT_PUBLISHED);
  }

  private static CollectNote.Builder note(BatchReceipt.Builder receipt) {
    return CollectNote.newBuilder().setBatchReceipt(receipt);
  }

  /**
   * Returns the result of work with a source's receiver; empty if the broker or the disk has
   * failed.
   */
  private <R> Optional<R> attempt(SourceKey key, Confined.Work<BatchReceiver, R> work) {
    boolean starting = outlet.isStarting();
    try {
      if (!open.containsKey(key)) {
        open.put(key, newReceiver(key));
      }
      return Optional.of(work.apply(open.get(key)));
    } catch (IOException e) {
      open.remove(key);
      if (!starting && !Thread.currentThread().isInterrupted()) {
        registry.recordHold(key, CollectHold.NOT_PUBLISHED, FileErrors.of(e));
      }
      return Optional.empty();
    }
  }

  private BatchReceiver newReceiver(SourceKey key) throws IOException {
    BatchPublisher publisher =
        new BatchPublisher(key, tree, outlet, registry, clock, store.isPresent());
    Optional<RowQueue> rows =
        store.map(present ->
            queues.computeIfAbsent(
                key,
                absent -> new RowQueue(key, present, registry, clock, publisher.publishedEnd())));
    return new BatchReceiver(key, publisher, outlet.isConfigured(), rows, registry, clock);
  }

  @Override
  public void close() {
    onClose.run();
    outlet.close();
  }
}
