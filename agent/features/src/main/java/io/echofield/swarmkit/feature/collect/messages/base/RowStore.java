package io.echofield.swarmkit.feature.collect.messages.base;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.FileFailures;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.messages.MessageBatch;
import io.echofield.swarmkit.feature.collect.setting.RowLimit;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.CollectedMessage;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.RowAppend;
import io.echofield.swarmkit.wire.collect.RowRange;
import io.echofield.swarmkit.wire.collect.RowStatus;
import java.io.IOException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Stores the messages of all sources as rows of CSV files, each message once. Each call starts from
 * what is on the disk, which may have been restored meanwhile. Not thread-safe.
 */
public final class RowStore {
  /** Rows beyond this size are written before the next batch is inflated. */
  private static final int BUFFER_BYTES = 256 * 1_024;

  private final FileTree collected;
  private final FileTree data;
  private final Function<String, RowQuota> newQuota;
  private final Map<String, RowQuota> quotaByStation = new HashMap<>();

  /** The synced index, and what keeps further rows from being stored. */
  record Stored(RowIndex index, RowStatus status) {}

  /** {@code data} has a folder for each source. Both trees are released after each use. */
  public RowStore(FileTree collected, FileTree data, Supplier<RowLimit> limit, LongSupplier clock) {
    this.collected = collected;
    this.data = data;
    this.newQuota = station -> new RowQuota(collected, station, limit, clock);
  }

  /** Durably stores the new messages of some batches. See {@link RowIndex#loseBefore}. */
  Stored store(KnownSource source, long publishedEnd, List<OfferedRows> batches)
      throws IOException {
    try (collected;
        data) {
      try {
        return new Transaction(source, publishedEnd).run(batches);
      } catch (IOException e) {
        // The owner may have moved a file or folder at that moment.
        return new Transaction(source, publishedEnd).run(batches);
      }
    }
  }

  private final class Transaction {
    private final KnownSource source;
    private final long publishedEnd;
    private final DayFiles files;
    private final RowIndexFile indexFile;
    private final RowIndex index;
    private final RowQuota quota;
    private final Map<LocalDate, ByteString> rowsByDay = new TreeMap<>();

    Transaction(KnownSource source, long publishedEnd) throws IOException {
      this.source = source;
      this.publishedEnd = publishedEnd;
      this.files = new DayFiles(collected, SourceKey.of(source));
      this.indexFile = new RowIndexFile(collected, data, SourceKey.of(source));
      this.index = indexFile.recover(files);
      this.quota = quotaByStation.computeIfAbsent(source.getStation(), newQuota);
    }

    Stored run(List<OfferedRows> batches) throws IOException {
      for (OfferedRows batch : batches) {
        take(batch);
        if (rowsByDay.values().stream().mapToInt(ByteString::size).sum() > BUFFER_BYTES) {
          commit();
        }
      }
      index.loseBefore(source.getSummary().getMessages().getOldest(), publishedEnd, source);
      commit();
      RowStatus.Builder status =
          RowStatus.newBuilder()
              .addAllLosses(index.losses())
              .setRecovered(index.recovered(source.getSummary().getMessages()));
      try {
        files.requireWritable();
        quota.requireRoom();
        status.setWarning(quota.warning());
      } catch (IOException e) {
        status.setFailure(FileFailures.reason(e));
      }
      return new Stored(index, status.build());
    }

    /** A carried batch is stored even out of turn, because it may be the only copy. */
    private void take(OfferedRows batch) throws IOException {
      BatchOffer offer = batch.offer();
      if (offer.getPreviousStream() == 0 && !batch.isOrphan()) {
        index.loseBefore(offer.getFirst(), publishedEnd, source);
      }
      boolean inTurn = PublishedPositions.isNext(offer, index::endOf);
      if (batch.content().isPresent()
          && (index.isContinuedBy(offer) || batch.parcel().isPresent())) {
        addRows(offer, batch.content().get());
      }
      if (inTurn
          && !batch.awaitsBroker()
          && (batch.content().isPresent() || index.hasRows(offer))) {
        index.advance(offer, batch.isOrphan());
      }
    }

    private void addRows(BatchOffer offer, Bytes content) throws IOException {
      List<CollectedMessage> messages =
          new MessageBatch(offer, content)
              .messages()
              .orElseThrow(() ->
                  new IOException("a batch of " + SourceKey.of(source).folder() + " is malformed"));
      long first = offer.getFirst();
      for (RowRange range :
          index.missing(RowIndex.range(offer.getStream(), first, first + messages.size()))) {
        LongSummaryStatistics seconds = new LongSummaryStatistics();
        for (long number = range.getFirst(); number < range.getEnd(); number++) {
          CollectedMessage message = messages.get((int) (number - first));
          OffsetDateTime time = RowFormat.time(message);
          seconds.accept(time.toEpochSecond());
          rowsByDay.merge(
              time.toLocalDate(),
              ByteString.copyFromUtf8(RowFormat.row(offer.getStream(), number, message)),
              ByteString::concat);
        }
        index.add(range, seconds.getMin(), seconds.getMax());
      }
    }

    private void commit() throws IOException {
      if (rowsByDay.isEmpty()) {
        indexFile.save(index);
        return;
      }
      Map<RowAppend, Bytes> plan = files.plan(rowsByDay);
      rowsByDay.keySet().forEach(index::addDay);
      rowsByDay.clear();
      quota.charge(plan.keySet());
      files.append(plan, indexFile.revision());
      indexFile.save(index);
      files.finish();
    }
  }
}
