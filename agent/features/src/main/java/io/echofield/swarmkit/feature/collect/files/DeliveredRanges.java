package io.echofield.swarmkit.feature.collect.files;

import io.echofield.swarmkit.data.delivery.FileLosses;
import io.echofield.swarmkit.wire.collect.DeliveredRange;
import io.echofield.swarmkit.wire.collect.FileLoss;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/**
 * How many delivered files have left the station, by the pieces that brought them home. Not
 * thread-safe.
 *
 * <p>Old ranges are joined to bound the size, so a cut through one of them gives an estimate.
 */
public final class DeliveredRanges {
  /** This many ranges fit into a note, beside its lost hashes or its failures. */
  public static final int IN_NOTE_MAX = 24;

  private final NavigableSet<DeliveredRange> ranges =
      new TreeSet<>(
          Comparator.comparingInt(DeliveredRange::getBranch)
              .thenComparingLong(DeliveredRange::getFirst));

  public DeliveredRanges(List<DeliveredRange> saved) {
    ranges.addAll(saved);
  }

  public void add(int branch, long piece, FileLoss files) {
    add(
        DeliveredRange.newBuilder()
            .setBranch(branch)
            .setFirst(piece)
            .setLast(piece)
            .setFiles(files)
            .build());
  }

  public void add(DeliveredRange range) {
    DeliveredRange before = ranges.floor(range);
    if (before != null
        && before.getBranch() == range.getBranch()
        && before.getLast() >= range.getFirst()) {
      ranges.remove(before);
      ranges.add(join(before, range));
    } else {
      ranges.add(range);
    }
  }

  private static DeliveredRange join(DeliveredRange first, DeliveredRange second) {
    return first.toBuilder()
        .setLast(Math.max(first.getLast(), second.getLast()))
        .setFiles(FileLosses.sum(first.getFiles(), second.getFiles()))
        .build();
  }

  /** Divides each range that goes on after the given piece of its branch. */
  public void cutAfter(IntToLongFunction pieceOfBranch) {
    replaceAll(range -> cut(range, pieceOfBranch.applyAsLong(range.getBranch())));
  }

  private static List<DeliveredRange> cut(DeliveredRange range, long piece) {
    if (piece < range.getFirst() || piece >= range.getLast()) {
      return List.of(range);
    }
    FileLoss all = range.getFiles().toBuilder().setEstimated(true).build();
    double share = (piece + 1.0 - range.getFirst()) / (range.getLast() + 1 - range.getFirst());
    long before = Math.min(all.getFiles() - 1, Math.round(share * all.getFiles()));
    return Stream.of(
            range.toBuilder().setLast(piece).setFiles(all.toBuilder().setFiles(before)).build(),
            range.toBuilder()
                .setFirst(piece + 1)
                .setFiles(all.toBuilder().setFiles(all.getFiles() - before))
                .build())
        .filter(part -> part.getFiles().getFiles() > 0)
        .toList();
  }

  public void replaceAll(Function<DeliveredRange, List<DeliveredRange>> replacements) {
    List<DeliveredRange> old = List.copyOf(ranges);
    ranges.clear();
    old.forEach(range -> ranges.addAll(replacements.apply(range)));
  }

  /** Returns the files that came with later pieces than this one, in any branch. */
  public FileLoss filesAfter(long piece) {
    return ranges.stream()
        .flatMap(range -> cut(range, piece).stream())
        .filter(range -> range.getFirst() > piece)
        .map(DeliveredRange::getFiles)
        .reduce(FileLoss.getDefaultInstance(), FileLosses::sum);
  }

  public List<DeliveredRange> all() {
    return List.copyOf(ranges);
  }

  /** Joins ranges until there are at most this many. */
  public void compact(int countMax) {
    while (ranges.size() > countMax) {
      DeliveredRange first = cheapestToJoin();
      DeliveredRange second = ranges.higher(first);
      ranges.remove(first);
      ranges.remove(second);
      ranges.add(join(first, second));
    }
  }

  /**
   * Returns the first of the two neighbours that have the smallest share of the files from there
   * on.
   */
  private DeliveredRange cheapestToJoin() {
    DeliveredRange best = ranges.first();
    double smallestShare = Double.MAX_VALUE;
    DeliveredRange next = ranges.last();
    double laterFiles = (double) next.getFiles().getFiles();
    for (DeliveredRange range : ranges.headSet(next, false).descendingSet()) {
      laterFiles += (double) range.getFiles().getFiles();
      double share = (range.getFiles().getFiles() + next.getFiles().getFiles()) / laterFiles;
      if (share < smallestShare
          && range.getBranch() == next.getBranch()
          && range.getFiles().getCause() == next.getFiles().getCause()) {
        best = range;
        smallestShare = share;
      }
      next = range;
    }
    return best;
  }
}
