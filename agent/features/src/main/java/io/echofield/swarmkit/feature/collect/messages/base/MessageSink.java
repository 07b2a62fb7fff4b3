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
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Publishes the batches of all sources of messages, each by its own {@link BatchPublisher}. */
public final class MessageSink implements Sink {

  /** Maximum number of open publishers. Others are read from the disk again. */
  private static final int OPEN_MAX = 1_024;

  private final FileTree tree;
  private final MessageOutlet outlet;
  private final SourceRegistry registry;
  private final LongSupplier clock;
  private final Map<SourceKey, BatchPublisher> open = BoundedMap.lru(OPEN_MAX);

  public MessageSink(
      FileTree tree, MessageOutlet outlet, SourceRegistry registry, LongSupplier clock) {
    this.tree = tree;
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
    return attempt(key, publisher -> take(report, fetcher, publisher))
        .orElse(Optional.of(notPublished()))
        .map(MessageSink::note);
  }

  /** Returns the receipt for a report; empty while its batch is being downloaded. */
  private Optional<BatchReceipt.Builder> take(
      SourceReport report, Fetcher fetcher, BatchPublisher publisher) throws IOException {
    BatchOffer offer = report.getBatch();
    if (!report.hasBatch()) {
      return Optional.of(publisher.receipt(true));
    } else if (!offer.hasDownload()) {
      publisher.publish(new MessageBatch(offer, ProtoBytes.bytes(offer.getContent())));
    } else if (publisher.consider(offer)) {
      if (!fetcher.resume()) {
        fetcher.start(offer.getDownload(), tree.locate(publisher.folder()));
      }
      return Optional.empty();
    }
    return Optional.of(
        publisher.receipt(offer.hasDownload()).setPublished(publisher.hasPublished(offer)));
  }

  @Override
  public CollectNote.Builder onFetched(
      SourceKey key, SourceReport report, PieceTransport.FetchResult result) {
    return note(
        attempt(key, publisher -> conclude(report.getBatch(), result, publisher))
            .orElse(notPublished()));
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

  /** A batch behind a gap is not kept, because the next carrier gets all that is unconfirmed. */
  @Override
  public Cargo.Need need(SourceKey key, Parcel parcel) {
    BatchOffer offer = MessageBatch.offerOf(parcel).orElseThrow();
    return attempt(
            key,
            publisher ->
                (parcel.orphaned() ? publisher.considerOrphan(offer) : publisher.consider(offer))
                    ? Cargo.Need.NOW
                    : Cargo.Need.NEVER)
        .orElse(Cargo.Need.LATER);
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
    return attempt(
            key,
            publisher -> {
              if (parcel.orphaned()) {
                publisher.publishOrphan(batch);
              } else {
                publisher.publish(batch);
              }
              return publisher.receipt(true);
            })
        .isPresent();
  }

  @Override
  public Optional<CollectNote.Builder> carriedReceipt(KnownSource source) {
    return attempt(SourceKey.of(source), publisher -> note(publisher.receipt(true)));
  }

  private static BatchReceipt.Builder notPublished() {
    return BatchReceipt.newBuilder().setHold(CollectHold.NOT_PUBLISHED);
  }

  private static CollectNote.Builder note(BatchReceipt.Builder receipt) {
    return CollectNote.newBuilder().setBatchReceipt(receipt);
  }

  /**
   * Returns the result of work with a source's publisher; empty if the broker or the disk has
   * failed.
   */
  private <R> Optional<R> attempt(SourceKey key, Confined.Work<BatchPublisher, R> work) {
    boolean starting = outlet.isStarting();
    try {
      if (!open.containsKey(key)) {
        open.put(key, new BatchPublisher(key, tree, outlet, registry, clock));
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

  @Override
  public void close() {
    outlet.close();
  }
}
