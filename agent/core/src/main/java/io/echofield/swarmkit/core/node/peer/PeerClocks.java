package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.time.WallTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares this node's wall clock with those of reachable peers. The reading {@code clock_off_min}
 * shows the minutes that it is ahead of their median, or behind it if negative.
 *
 * <p>Reports may be delayed by a health cycle and a slow link, so the reading appears only from
 * {@value #OFFSET_THRESHOLD_MILLIS} ms on. With a single peer either clock could be wrong, so the
 * reading appears only if this node's clock is not set. Not thread-safe.
 */
public final class PeerClocks {
  public static final String READING = "clock_off_min";
  public static final long OFFSET_THRESHOLD_MILLIS = 1_800_000;

  /** Maximum age of a clock offset that is still used. */
  private static final long OFFSET_AGE_MILLIS_MAX = 900_000;

  /** A running peer sends a beacon within this time after this node has connected. */
  private static final long CONFIRM_MILLIS = 180_000;

  private record ClockOffset(long aheadMillis, long mono) {}

  private record RetainedReport(HealthReport report, long mono) {}

  private final SortedMap<Author, ClockOffset> offsetByPeer = new TreeMap<>();
  private final SortedMap<Author, RetainedReport> retainedReportByPeer = new TreeMap<>();
  private boolean wasSkewed;

  /**
   * Records the clock offset shown by a fresh report. Returns whether the clock reading appears or
   * disappears.
   */
  public boolean onReport(Author author, HealthReport report, Now now) {
    retainedReportByPeer.remove(author);
    if (!WallTime.isPlausible(report.time().wallMillis())) {
      offsetByPeer.remove(author); // A peer's unset clock says nothing about this node's.
      return false;
    }
    long ahead = now.wallMillis() - report.time().wallMillis();
    offsetByPeer.put(author, new ClockOffset(ahead, now.monoMillis()));
    return (Math.abs(ahead) >= OFFSET_THRESHOLD_MILLIS) != wasSkewed
        && significantOffsetMillis(now).isPresent() != wasSkewed;
  }

  /** Stores a retained report, which may be of any age. */
  public void onRetainedReport(Author author, HealthReport report, Now now) {
    retainedReportByPeer.put(author, new RetainedReport(report, now.monoMillis()));
  }

  /**
   * Returns a peer's retained report once a live beacon without a report has confirmed that it is
   * current.
   */
  public Optional<HealthReport> confirmRetained(Author author, Now now) {
    return Optional.ofNullable(retainedReportByPeer.remove(author))
        .filter(one -> now.monoMillis() - one.mono() < CONFIRM_MILLIS)
        .map(RetainedReport::report);
  }

  /** Discards all measured offsets after this node's clock was set. */
  public void onClockStep() {
    offsetByPeer.clear();
  }

  /** Returns how far this clock is ahead of the peers', if the offset is large enough to report. */
  private OptionalLong significantOffsetMillis(Now now) {
    offsetByPeer
        .values()
        .removeIf(difference -> now.monoMillis() - difference.mono() > OFFSET_AGE_MILLIS_MAX);
    List<Long> ahead =
        offsetByPeer.values().stream().map(ClockOffset::aheadMillis).sorted().toList();
    long median = median(ahead);

    int peersMin = WallTime.isPlausible(now.wallMillis()) ? 2 : 1;
    return ahead.size() < peersMin || Math.abs(median) < OFFSET_THRESHOLD_MILLIS
        ? OptionalLong.empty()
        : OptionalLong.of(median);
  }

  public Findings findings(Now now) {
    retainedReportByPeer.values().removeIf(one -> now.monoMillis() - one.mono() >= CONFIRM_MILLIS);
    OptionalLong off = significantOffsetMillis(now);
    wasSkewed = off.isPresent();
    if (off.isEmpty()) {
      return Findings.of(List.of());
    }
    long minutes = Math.round(off.getAsLong() / 60_000.0);
    SortedMap<String, String> reasons = new TreeMap<>();
    reasons.put(READING, "most peers report a different time");
    return new Findings(
        List.of(new Reading(READING, minutes * 1_000, HealthState.DEGRADED)), List.of(), reasons);
  }

  /**
   * Returns the median offset. For an even count, picks the middle value closer to this node's
   * clock.
   */
  private static long median(List<Long> ascending) {
    if (ascending.isEmpty()) {
      return 0;
    }
    long low = ascending.get((ascending.size() - 1) / 2);
    long high = ascending.get(ascending.size() / 2);
    return Math.abs(low) < Math.abs(high) ? low : high;
  }
}
