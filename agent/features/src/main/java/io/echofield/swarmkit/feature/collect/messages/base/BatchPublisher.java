package io.echofield.swarmkit.feature.collect.messages.base;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.MachineBrokers;
import io.echofield.swarmkit.feature.collect.messages.MessageBatch;
import io.echofield.swarmkit.link.mqtt.BrokerMessage;
import io.echofield.swarmkit.link.mqtt.OrderedPublisher;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.BatchReceipt;
import io.echofield.swarmkit.wire.collect.CollectedMessage;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the batches of one source on the base, each message once and in order, by whichever way
 * they come. Not thread-safe.
 */
final class BatchPublisher {
  private static final Logger LOG = LoggerFactory.getLogger(BatchPublisher.class);

  /** The position is written after this many messages, so a killed base repeats no more. */
  private static final int GROUP_MESSAGES_MAX = 250;

  // A broker that denies messages is tried again after as long as it has failed, within these
  // limits.
  private static final long RETRY_MILLIS_MIN = 1_000;
  private static final long RETRY_MILLIS_MAX = 300_000;

  private final SourceKey key;
  private final FileTree tree;
  private final MessageOutlet outlet;
  private final SourceRegistry registry;
  private final LongSupplier clock;
  private final PublishedPositions positions;
  private final boolean hasRows;
  private Optional<Failure> failure = Optional.empty();
  private long offeredStream;
  private long nextSyncMillis = Long.MIN_VALUE;

  /** A failure of the broker, when it began, and until when it is taken to last. */
  private record Failure(String reason, long sinceMillis, long retryMillis) {}

  /** With {@code hasRows}, a failed broker causes no exception; see {@link #failure}. */
  BatchPublisher(
      SourceKey key,
      FileTree tree,
      MessageOutlet outlet,
      SourceRegistry registry,
      LongSupplier clock,
      boolean hasRows)
      throws IOException {
    this.hasRows = hasRows;
    this.key = key;
    this.tree = tree;
    this.outlet = outlet;
    this.registry = registry;
    this.clock = clock;
    this.positions = new PublishedPositions(tree, key.folder());
  }

  long publishedEnd() {
    return positions.end();
  }

  boolean isBehindGap(BatchOffer offer) {
    return !positions.covers(offer) && !positions.needs(offer);
  }

  boolean hasPublished(BatchOffer offer) {
    return positions.covers(offer);
  }

  /** Returns why nothing can be published now; empty if it is worth trying. */
  Optional<String> failure() throws IOException {
    boolean lasts =
        failure.isPresent() && (clock.getAsLong() < failure.get().retryMillis() || !isConnected());
    return lasts ? failure.map(Failure::reason) : Optional.empty();
  }

  private boolean isConnected() throws IOException {
    try {
      outlet.requireConnection();
      return true;
    } catch (IOException e) {
      if (!hasRows || outlet.isStarting()) {
        throw e;
      }
      failure = Optional.of(new Failure(FileErrors.of(e), clock.getAsLong(), clock.getAsLong()));
      return false;
    }
  }

  private void onPublishFailed(String reason) throws IOException {
    long now = clock.getAsLong();
    if (!hasRows) {
      throw new IOException(reason);
    }
    long since = failure.map(Failure::sinceMillis).orElse(now);
    long pause = Math.clamp(now - since, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX);
    failure = Optional.of(new Failure(reason, since, now + pause));
  }

  /** Takes note of an offer, and returns whether its content can be published now. */
  boolean consider(BatchOffer offer) throws IOException {
    offeredStream = offer.getStream();
    return positions.needs(offer) && isConnected();
  }

  /** Publishes the new messages of a batch if it is their turn, and returns whether it did. */
  @CanIgnoreReturnValue
  boolean publish(MessageBatch batch) throws IOException {
    return consider(batch.offer())
        && send(batch, positions, batch.offer().getStream(), /* inTurn= */ true);
  }

  /** Like {@link #consider}, for a batch that its source may never send again. */
  boolean considerOrphan(BatchOffer offer) throws IOException {
    return !hasPublishedOrphan(offer) && isConnected();
  }

  boolean hasPublishedOrphan(BatchOffer offer) throws IOException {
    return orphanPositions().endOf(slotOf(offer)) >= offer.getEnd();
  }

  /**
   * Publishes such a batch even out of turn. A later position does not show that its messages have
   * arrived, because the source may have dropped them.
   */
  void publishOrphan(MessageBatch batch) throws IOException {
    BatchOffer offer = batch.offer();
    PublishedPositions orphans = orphanPositions();
    boolean complete =
        positions.needs(offer)
            ? publish(batch)
            : send(batch, orphans, slotOf(offer), /* inTurn= */ false);
    positions.sync();
    if (complete) {
      orphans.advance(slotOf(offer), offer.getEnd());
    }
    orphans.sync();
  }

  private PublishedPositions orphanPositions() throws IOException {
    return new PublishedPositions(tree, TreePaths.child(key.folder(), "orphans"));
  }

  /** Orphans come in any order, so each has a position of its own. */
  private static long slotOf(BatchOffer orphan) {
    return orphan.getStream() + orphan.getFirst();
  }

  /** Returns false if the broker has failed. */
  private boolean send(MessageBatch batch, PublishedPositions sent, long slot, boolean inTurn)
      throws IOException {
    BatchOffer offer = batch.offer();
    List<CollectedMessage> messages =
        batch
            .messages()
            .orElseThrow(() -> new IOException("a batch of " + key.folder() + " is malformed"));
    long next = Math.max(offer.getFirst(), sent.endOf(slot));
    long end = offer.getFirst() + messages.size();
    // Fail before publishing if the disk cannot record it. Otherwise each retry would repeat
    // messages.
    sent.advance(slot, next);
    while (next < end) {
      OrderedPublisher.Progress progress =
          outlet.publish(
              LongStream.range(next, end)
                  .limit(GROUP_MESSAGES_MAX)
                  .mapToObj(number ->
                      outgoing(
                          offer, inTurn, number, messages.get((int) (number - offer.getFirst()))))
                  .toList());
      setAside(progress.refused());
      next += progress.count();
      sent.advance(slot, next);
      if (progress.failure().isPresent()) {
        onPublishFailed(progress.failure().get());
        return false;
      }
      failure = Optional.empty();
    }
    if (next < offer.getEnd()) {
      sent.advance(slot, offer.getEnd());
    }
    return true;
  }

  /** A message out of turn is not retained, because it might replace a newer one. */
  private BrokerMessage outgoing(
      BatchOffer offer, boolean inTurn, long number, CollectedMessage message) {
    return new BrokerMessage(
        MachineBrokers.COLLECTED_ROOT + "/" + key.station() + "/" + message.getTopic(),
        ProtoBytes.bytes(message.getPayload()),
        inTurn && message.getRetained(),
        List.of(
            Map.entry("time", Instant.ofEpochMilli(message.getTime()).toString()),
            Map.entry("stream", HexFormat.of().toHexDigits(offer.getStream())),
            Map.entry("number", Long.toString(number))));
  }

  private void setAside(List<BrokerMessage> refused) {
    if (refused.isEmpty()) {
      return;
    }
    registry.recordRefused(key, refused.size());
    try {
      RefusedMessages.append(tree, key.folder(), refused);
    } catch (IOException e) {
      LOG.warn("collect={} refused=not-saved reason=\"{}\"", key.folder(), FileErrors.of(e));
    }
  }

  void sync() throws IOException {
    positions.sync();
  }

  /**
   * Returns a receipt with synced positions. Unless {@code current} is set, they may be some
   * seconds behind, which saves flushes.
   */
  BatchReceipt.Builder receipt(boolean current) throws IOException {
    if (current || clock.getAsLong() >= nextSyncMillis) {
      positions.sync();
      nextSyncMillis = clock.getAsLong() + MessageBatch.SYNC_MILLIS;
    }
    return BatchReceipt.newBuilder().addAllSynced(positions.synced(offeredStream));
  }
}
