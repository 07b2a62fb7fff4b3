package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.text.Texts;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares this node's wall clock with those of reachable peers. The reading {@code clock_off_min}
 * shows the minutes that it is ahead of their median, or behind it if negative.
 *
 * <p>Reports may be delayed by a health cycle and a slow link, so the reading appears only from
 * {@value #OFF_MILLIS} ms on. With a single peer there is none, since either clock could be wrong.
 * One thread.
 */
public final class PeerClocks {
  static final String READING = "clock_off_min";
  static final long OFF_MILLIS = 1_800_000;

  /** Older reports are not compared. */
  private static final long TOLD_MILLIS = 900_000;

  private record Difference(long aheadMillis, long mono) {}

  private final SortedMap<Author, Difference> peers = new TreeMap<>();

  /** Takes a report that another node sent just now. */
  public void heard(Author author, HealthReport report, Now now) {
    long ahead = now.wallMillis() - report.time().wallMillis();
    peers.put(author, new Difference(ahead, now.monoMillis()));
  }

  /** Forgets all differences after this node's clock was set. */
  public void clockSet() {
    peers.clear();
  }

  public Findings found(Now now) {
    peers.values().removeIf(difference -> now.monoMillis() - difference.mono() > TOLD_MILLIS);
    List<Long> ahead = peers.values().stream().map(Difference::aheadMillis).sorted().toList();
    long middle = middle(ahead);
    if (ahead.size() < 2 || Math.abs(middle) < OFF_MILLIS) {
      return Findings.of(List.of());
    }
    long minutes = middle / 60_000;
    String why =
        Texts.format(
            "this clock is %d min %s those of most peers",
            Math.abs(minutes), minutes > 0 ? "ahead of" : "behind");
    SortedMap<String, String> reasons = new TreeMap<>();
    reasons.put(READING, why);
    return new Findings(
        List.of(new Reading(READING, minutes * 1_000, HealthState.DEGRADED)), List.of(), reasons);
  }

  /** Returns the median; of two, the one closer to this node's clock. */
  private static long middle(List<Long> ascending) {
    if (ascending.isEmpty()) {
      return 0;
    }
    long low = ascending.get((ascending.size() - 1) / 2);
    long high = ascending.get(ascending.size() / 2);
    return Math.abs(low) < Math.abs(high) ? low : high;
  }
}
