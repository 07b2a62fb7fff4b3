package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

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

  private static final long MINUTE_MILLIS = TimeUnit.MINUTES.toMillis(1);
  private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);

  /**
   * Returns the newest part of a period of this node's own history.
   *
   * @param clockMillis the current time by the requester's clock
   * @param bytesMax the size limit, which only a slice with a single summary may exceed
   */
  static HistorySlice of(
      HealthHistory history, Window requested, long clockMillis, long nowMillis, int bytesMax)
      throws IOException {
    List<Sample> found = history.read(() -> newest(history, requested, clockMillis, nowMillis));
    int count = Math.min(found.size(), SUMMARIES_MAX);
    while (true) {
      long from =
          count == found.size() ? requested.from() : sliceStart(found, found.size() - count);
      // Keep the window at least one second long, so that each reply makes progress.
      Window window = new Window(Math.min(from, requested.until() - 1_000), requested.until());
      List<Sample> part = found.subList(found.size() - count, found.size());
      part = part.stream().filter(sample -> window.has(sample.fromMillis())).toList();
      HistorySlice excerpt = new HistorySlice(window, Bytes.copyOf(SampleCodec.encode(part)));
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

  /** Returns the newest summaries of a period, up to one more than fit into a slice. */
  private static List<Sample> newest(
      HealthHistory history, Window requested, long clockMillis, long nowMillis)
      throws IOException {
    long ahead = clockMillis - nowMillis;
    long shift =
        Math.abs(ahead) < CLOCK_SKEW_MILLIS_MAX
            ? 0
            : Math.round(ahead / (double) MINUTE_MILLIS) * MINUTE_MILLIS;

    SampleTimes times = new SampleTimes();
    history.forEachSummary(times::observe);
    List<Sample> found = new ArrayList<>();
    history.forEachSummary(
        sample -> {
          boolean sharesError = history.isByPresentClock(sample);
          long from = sharesError ? sample.fromMillis() : times.startMillis(sample);
          long moved = from + (sharesError ? shift : 0);
          if (from != SampleTimes.UNKNOWN && requested.has(moved) && isValid(sample)) {
            found.add(sample.startingAt(moved));
            found.sort(Comparator.comparingLong(Sample::fromMillis));
            found.subList(0, Math.max(0, found.size() - SUMMARIES_MAX - 1)).clear();
          }
        });
    return found;
  }

  /**
   * Returns the summaries, oldest first.
   *
   * @throws IOException if the summaries exceed a limit or are malformed
   */
  List<Sample> samples() throws IOException {
    List<Sample> samples = SampleCodec.decode(summaries.toArray(), INFLATED_BYTES_MAX);
    long before = window.from();
    for (Sample sample : samples) {
      if (sample.fromMillis() < before || !window.has(sample.fromMillis()) || !isValid(sample)) {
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

  private static boolean isValid(Sample sample) {
    return isWithinAnHour(sample.toMillis() - sample.fromMillis())
        && sample.summaries().size() <= Sample.READINGS_MAX
        && sample.summaries().stream().allMatch(HistorySlice::isValid)
        && sample.reasons().values().stream()
            .allMatch(reason -> reason.length() <= Sample.REASON_CHARACTERS_MAX);
  }

  private static boolean isValid(ReadingSummary span) {
    return Reading.isLegalName(span.name())
        && span.cycleCount() > 0
        && isWithinAnHour(span.badFromMillis())
        && isWithinAnHour(span.badToMillis());
  }

  /** Whether a duration is within an hour of zero. It is negative if the clock was set back. */
  private static boolean isWithinAnHour(long millis) {
    return -HOUR_MILLIS <= millis && millis <= HOUR_MILLIS;
  }
}
