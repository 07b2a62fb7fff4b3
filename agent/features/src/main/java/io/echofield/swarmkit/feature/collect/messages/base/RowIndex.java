package io.echofield.swarmkit.feature.collect.messages.base;

import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.data.delivery.FileLosses;
import io.echofield.swarmkit.feature.collect.messages.MessageBatch;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.MessageCounts;
import io.echofield.swarmkit.wire.collect.MessagePosition;
import io.echofield.swarmkit.wire.collect.Overflow;
import io.echofield.swarmkit.wire.collect.RowRange;
import io.echofield.swarmkit.wire.collect.StoredRows;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which messages of a source have been stored as rows, and which rows were lost since. Rows that
 * the owner has moved away count as stored. Not thread-safe.
 */
final class RowIndex {
  /** Maximum length of each list. The item that has not changed for longest is forgotten. */
  private static final int ITEMS_MAX = 4_096;

  private static final int DAYS_MAX = 128;

  private final StoredRows.Builder state;

  RowIndex(StoredRows saved) {
    this.state = saved.toBuilder();
  }

  StoredRows state() {
    return state.build();
  }

  /** Returns the parts of a range that have no rows. */
  List<RowRange> missing(RowRange range) {
    List<RowRange> rest = range.getFirst() < range.getEnd() ? List.of(range) : List.of();
    for (RowRange stored : state.getRangesList()) {
      if (overlaps(range, stored)) {
        rest = subtract(rest, stored);
      }
    }
    return rest;
  }

  static RowRange range(long stream, long first, long end) {
    return RowRange.newBuilder().setStream(stream).setFirst(first).setEnd(end).build();
  }

  boolean hasRows(BatchOffer offer) {
    return missing(range(offer.getStream(), offer.getFirst(), offer.getEnd())).isEmpty();
  }

  /** Returns how many of the messages that a source has dropped certainly have rows. */
  long recovered(MessageCounts counts) {
    long total = 0;
    for (Overflow overflow : Tails.last(counts.getOverflowsList(), MessageBatch.OVERFLOWS_MAX)) {
      long absent =
          missing(range(overflow.getStream(), overflow.getFirst(), overflow.getEnd())).stream()
              .mapToLong(gap -> gap.getEnd() - gap.getFirst())
              .sum();
      total += Math.max(0, overflow.getCount() - absent);
    }
    return total;
  }

  /** Whether a batch continues the positions, or rows that still wait for the broker. */
  boolean isContinuedBy(BatchOffer offer) {
    return PublishedPositions.isNext(offer, this::endOf)
        || (endOf(offer.getStream()) < offer.getEnd()
            && missing(range(offer.getPreviousStream(), offer.getFirst() - 1, offer.getFirst()))
                .isEmpty());
  }

  private static boolean overlaps(RowRange range, RowRange stored) {
    return (range.getStream() == 0 || range.getStream() == stored.getStream())
        && range.getFirst() < stored.getEnd()
        && stored.getFirst() < range.getEnd();
  }

  private static List<RowRange> subtract(List<RowRange> ranges, RowRange stored) {
    return ranges.stream()
        .flatMap(range ->
            overlaps(range, stored)
                ? Stream.of(
                    range.toBuilder().setEnd(stored.getFirst()).build(),
                    range.toBuilder().setFirst(stored.getEnd()).build())
                : Stream.of(range))
        .filter(range -> range.getFirst() < range.getEnd())
        .toList();
  }

  /** Records the rows of a missing range, with the times of the first and the last. */
  void add(RowRange range, long firstSeconds, long lastSeconds) {
    if (state.getRangesCount() == 0) {
      state.setFirstTime(firstSeconds);
    }
    RowRange.Builder joined = range.toBuilder();
    List<RowRange> ranges = new ArrayList<>();
    for (RowRange other : state.getRangesList()) {
      if (other.getStream() == range.getStream() && other.getEnd() == range.getFirst()) {
        joined.setFirst(other.getFirst());
      } else if (other.getStream() == range.getStream() && other.getFirst() == range.getEnd()) {
        joined.setEnd(other.getEnd());
      } else {
        ranges.add(other);
      }
    }
    ranges.add(joined.build());
    state.clearRanges().addAllRanges(newest(ranges)).setLastTime(lastSeconds);
    setLost(subtract(state.getLostList(), range));
  }

  /** Records that a day has rows, so that it is not shown as a gap once its file is moved away. */
  void addDay(LocalDate day) {
    if (!state.getDaysList().contains(day.toEpochDay())) {
      List<Long> kept = List.copyOf(Tails.last(state.getDaysList(), DAYS_MAX - 1));
      state.clearDays().addAllDays(kept).addDays(day.toEpochDay());
    }
  }

  private static <T> List<T> newest(List<T> items) {
    return Tails.last(items, ITEMS_MAX);
  }

  private void setLost(List<RowRange> lost) {
    state.clearLost().addAllLost(newest(lost));
  }

  /** Returns the position of a stream for which a receipt may be signed; 0 if there is none. */
  long endOf(long stream) {
    return state.getPositionsList().stream()
        .filter(position -> position.getStream() == stream)
        .mapToLong(MessagePosition::getEnd)
        .findFirst()
        .orElse(0);
  }

  /** Moves the position past a batch. An orphan's numbers may be those of a former station. */
  void advance(BatchOffer offer, boolean isOrphan) {
    List<MessagePosition> positions = new ArrayList<>(state.getPositionsList());
    positions.removeIf(position -> position.getStream() == offer.getStream());
    positions.add(
        MessagePosition.newBuilder().setStream(offer.getStream()).setEnd(offer.getEnd()).build());
    state.clearPositions().addAllPositions(newest(positions));
    if (!isOrphan) {
      state.setEnd(Math.max(state.getEnd(), offer.getEnd()));
    }
  }

  /** Returns the newest position, and that of the stream about which a source has asked. */
  List<MessagePosition> positions(long stream) {
    List<MessagePosition> all = state.getPositionsList();
    return all.stream()
        .filter(one -> one.getStream() == stream || one.equals(all.getLast()))
        .toList();
  }

  /** Counts the rows as lost that only a later state of the index has. */
  void loseSince(StoredRows later) {
    FileLoss loss =
        loss(
                state.getRangesCount() == 0 ? later.getFirstTime() : state.getLastTime(),
                later.getLastTime())
            .build();
    setLost(
        Stream.concat(
                later.getLostList().stream(),
                later.getRangesList().stream()
                    .map(range -> range.toBuilder().setLoss(loss).build()))
            .flatMap(range -> missing(range).stream())
            .toList());
    state.setEnd(later.getEnd()).setDropped(later.getDropped());
  }

  /**
   * Counts the messages as lost that a source has released without dropping them, and of which this
   * base knows nothing. That shows a restore of the whole base, or a takeover.
   *
   * @param oldest the first message that the source still has; 0 if that is unknown
   * @param publishedEnd the base may have signed for earlier messages while it stored no rows
   */
  void loseBefore(long oldest, long publishedEnd, KnownSource source) {
    MessageCounts counts = source.getSummary().getMessages();
    long firstWaiting = counts.getEnd() - source.getSummary().getWaitingFiles();
    // A summary from before the release does not have all dropped messages.
    if (state.getEnd() < oldest && oldest <= firstWaiting) {
      long first = Math.max(1, Math.max(state.getEnd(), publishedEnd));
      long dropped =
          Math.max(0, Math.min(oldest - first, counts.getDropped() - state.getDropped()));
      RowRange gap =
          range(0, first, oldest - dropped).toBuilder()
              .setLoss(
                  loss(state.getLastTime(), source.getReported() / 1_000).setEstimated(dropped > 0))
              .build();
      setLost(Stream.concat(state.getLostList().stream(), missing(gap).stream()).toList());
      state.setEnd(oldest).setDropped(state.getDropped() + dropped);
    }
    if (0 < firstWaiting && firstWaiting <= state.getEnd()) {
      state.setDropped(counts.getDropped());
    }
  }

  private FileLoss.Builder loss(long fromSeconds, long toSeconds) {
    return FileLoss.newBuilder()
        .setCause(state.getEnd() == 0 ? FileLoss.Cause.FORMER_DISK : FileLoss.Cause.RESTORED)
        .setEarliest(Math.min(fromSeconds, toSeconds))
        .setLatest(Math.max(fromSeconds, toSeconds));
  }

  /** Returns at most one loss for each cause. */
  Collection<FileLoss> losses() {
    return FileLosses.byCause(
        state.getLostList().stream()
            .map(range ->
                range.getLoss().toBuilder().setFiles(range.getEnd() - range.getFirst()).build())
            .toList());
  }
}
