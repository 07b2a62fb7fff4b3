package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The encoded summaries of a node that begin within a period. Times refer to the requester's clock.
 */
record HistorySlice(Window window, Bytes summaries) {
  /**
   * Tolerated clock skew. Smaller differences are ignored, because a request may take that long.
   */
  static final long CLOCK_SKEW_MILLIS_MAX = TimeUnit.MINUTES.toMillis(5);

  /** Maximum size of a slice after decompression. */
  private static final int INFLATED_BYTES_MAX = 131_072;

  /** Maximum number of summaries in a slice: two days of ten-minute summaries. */
  private static final int SUMMARIES_MAX = 288;

  /** Number of summaries that {@link #hours} holds in memory, to read the history less often. */
  private static final int BATCH_SUMMARIES = 3 * SUMMARIES_MAX;

  private static final long MINUTE_MILLIS = TimeUnit.MINUTES.toMillis(1);
  private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);

  /**
   * Returns the newest part of a period of this node's own history.
   *
   * @param clockMillis the current time by the requester's clock
   * @param bytesMax the size limit, which only a slice with a single summary may exceed
   */
  static HistorySlice of(
      HealthHistory history,
      Resolution resolution,
      Window requested,
      long clockMillis,
      long nowMillis,
      int bytesMax)
      throws IOException {
    long ahead = clockMillis - nowMillis;
    long shift =
        Math.abs(ahead) < CLOCK_SKEW_MILLIS_MAX
            ? 0
            : Math.round(ahead / (double) MINUTE_MILLIS) * MINUTE_MILLIS;
    return cut(
        history.read(() -> newest(history, resolution, requested, shift, SUMMARIES_MAX + 1)),
        requested,
        bytesMax);
  }

  static HistorySlice of(Window window, List<Sample> samples) throws IOException {
    return new HistorySlice(window, Bytes.copyOf(SampleCodec.encode(samples)));
  }

  /** Returns the newest hourly summaries of a period that fit into a size, newest slice first. */
  static List<HistorySlice> hours(HealthHistory history, Window period, long bytesMax)
      throws IOException {
    List<HistorySlice> slices = new ArrayList<>();
    List<Sample> found = List.of();
    boolean hasOlder = true;
    long bytes = 0;
    for (long until = period.until(); until > period.from(); ) {
      Window rest = new Window(period.from(), until);
      found = found.stream().filter(sample -> rest.has(sample.fromMillis())).toList();
      if (hasOlder && found.size() <= SUMMARIES_MAX) {
        found = history.read(() -> newest(history, Resolution.HOUR, rest, 0, BATCH_SUMMARIES));
        hasOlder = found.size() == BATCH_SUMMARIES;
      }
      HistorySlice slice = cut(found, rest, HistoryMessenger.SUMMARIES_BYTES_MAX);
      bytes += slice.summaries.size();
      if (bytes > bytesMax) {
        break;
      }
      slices.add(slice);
      until = slice.window.from();
    }
    return slices;
  }

  /** Returns a slice with the newest of these summaries. */
  private static HistorySlice cut(List<Sample> found, Window requested, int bytesMax)
      throws IOException {
    int count = Math.min(found.size(), SUMMARIES_MAX);
    while (true) {
      long from =
          count == found.size() ? requested.from() : sliceStart(found, found.size() - count);
      // Keep the window at least one second long, so that each reply makes progress.
      Window window = new Window(Math.min(from, requested.until() - 1_000), requested.until());
      List<Sample> part = found.subList(found.size() - count, found.size());
      part = part.stream().filter(sample -> window.has(sample.fromMillis())).toList();
      HistorySlice excerpt = of(window, part);
      int size = excerpt.summaries.size();
      if (count == 0 || ((size <= bytesMax || count == 1) && excerpt.isValid())) {
        return excerpt;
      }
      count =
          (int)
              Math.min(count - 1L, Math.max(1, count * 9L * Math.min(size, bytesMax) / 10 / size));
    }
  }

  /**
   * Returns the start time, in whole seconds, of a slice that begins with the summary at {@code
   * index}. The slice must not claim the time that the previous summary covers.
   */
  private static long sliceStart(List<Sample> found, int index) {
    long after = found.get(index - 1).fromMillis() + 1_000;
    long first = index < found.size() ? found.get(index).fromMillis() : after;
    return Math.max(after, first) / 1_000 * 1_000;
  }

  /** Returns the newest summaries of a period, oldest first. */
  private static List<Sample> newest(
      HealthHistory history,
      Resolution resolution,
      Window requested,
      long shiftMillis,
      int countMax)
      throws IOException {
    SampleTimes times = new SampleTimes();
    List<Sample> found = new ArrayList<>();
    Set<String> legalNames = new HashSet<>();
    boolean[] hasUndated = {false};
    Consumer<Sample> collector =
        sample -> {
          times.observe(sample);
          boolean sharesError = history.isByPresentClock(sample);
          long from = sharesError ? sample.fromMillis() : times.startMillis(sample);
          long moved = from + (sharesError ? shiftMillis : 0);
          if (from == SampleTimes.UNKNOWN) {
            hasUndated[0] = true;
          } else if (requested.has(moved) && isValid(sample, legalNames)) {
            found.add(sample.startingAt(moved));
            if (found.size() > countMax + SUMMARIES_MAX) {
              keepNewest(found, countMax);
            }
          }
        };
    history.forEachSummary(resolution, collector);
    if (hasUndated[0]) { // A later summary may have dated it.
      found.clear();
      history.forEachSummary(resolution, collector);
    }
    keepNewest(found, countMax);
    return found;
  }

  private static void keepNewest(List<Sample> found, int countMax) {
    found.sort(Comparator.comparingLong(Sample::fromMillis));
    found.subList(0, Math.max(0, found.size() - countMax)).clear();
  }

  /**
   * Returns the summaries, oldest first.
   *
   * @throws IOException if the summaries exceed a limit or are malformed
   */
  List<Sample> samples() throws IOException {
    List<Sample> samples = SampleCodec.decode(summaries.toArray(), INFLATED_BYTES_MAX);
    Set<String> legalNames = new HashSet<>();
    long before = window.from();
    for (Sample sample : samples) {
      if (sample.fromMillis() < before
          || !window.has(sample.fromMillis())
          || !isValid(sample, legalNames)) {
        throw new IOException("not a summary of this period");
      }
      before = sample.fromMillis();
    }
    return samples;
  }

  boolean isValid() {
    try {
      return summaries.size() <= HistoryMessenger.SUMMARIES_BYTES_MAX
          && samples().size() <= SUMMARIES_MAX;
    } catch (IOException e) {
      return false;
    }
  }

  /** {@code legalNames} remembers the names that have passed, because checking one is slow. */
  private static boolean isValid(Sample sample, Set<String> legalNames) {
    return isWithinAnHour(sample.toMillis() - sample.fromMillis())
        && sample.summaries().size() <= Sample.READINGS_MAX
        && sample.summaries().stream().allMatch(span -> isValid(span, legalNames))
        && sample.reasons().values().stream()
            .allMatch(reason -> reason.length() <= Sample.REASON_CHARACTERS_MAX);
  }

  private static boolean isValid(ReadingSummary span, Set<String> legalNames) {
    return (legalNames.contains(span.name())
            || (Reading.isLegalName(span.name()) && legalNames.add(span.name())))
        && span.cycleCount() > 0
        && isWithinAnHour(span.badFromMillis())
        && isWithinAnHour(span.badToMillis());
  }

  /** Whether a duration is within an hour of zero. It is negative if the clock was set back. */
  private static boolean isWithinAnHour(long millis) {
    return -HOUR_MILLIS <= millis && millis <= HOUR_MILLIS;
  }
}
