package io.echofield.swarmkit.feature.traffic;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.time.ClockStep;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.link.DataUse;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.Tariff;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the usage and slowdown of all links. The caller supplies the time. Thread-safe. */
final class TrafficMeter {
  private static final Logger LOG = LoggerFactory.getLogger(TrafficMeter.class);

  /** Maximum number of links whose usage is saved, including removed ones. */
  static final int LINKS_MAX = 64;

  /**
   * Minimum time between a change of a link's slowdown and a speed-up. Slowing down is immediate.
   */
  static final long FASTER_MILLIS_MIN = Duration.ofHours(1).toMillis();

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * The saved usage of one link.
   *
   * @param begunWallMillis when counting began
   * @param slower the factor by which the node's intervals are lengthened
   */
  record Kept(long begunWallMillis, int slower, SortedMap<LocalDate, TrafficAmount> days) {
    Kept {
      days = Collections.unmodifiableSortedMap(new TreeMap<>(days));
    }
  }

  private static final class Line {
    final LinkUsage account;
    int slower;
    long changedMono;

    /** The link's traffic when it was last counted. */
    long seenBytes;

    Line(LinkUsage account, int slower, long monoMillis) {
      this.account = account;
      this.slower = slower;
      this.changedMono = monoMillis;
    }
  }

  // Set at construction.
  private final ZoneId zone;
  private final Map<LinkName, Tariff> tariffs;

  // Guarded by this.
  private final SortedMap<LinkName, Line> lines = new TreeMap<>();
  private Now last;
  private long steadySinceMono;

  /**
   * Restores the usage from a file.
   *
   * @param tariffs the tariffs of the metered links
   */
  TrafficMeter(Now now, ZoneId zone, Map<LinkName, Tariff> tariffs, Map<LinkName, Kept> kept) {
    this.zone = zone;
    this.tariffs = Map.copyOf(tariffs);
    this.last = now;
    this.steadySinceMono = now.monoMillis();
    kept.forEach(
        (link, each) -> {
          LinkUsage account = new LinkUsage(zone, each.begunWallMillis, each.days);
          boolean saves = tariffs.getOrDefault(link, Tariff.OPEN).hasBudget();
          lines.put(link, new Line(account, saves ? each.slower : 1, now.monoMillis()));
        });
    tariffs.keySet().forEach(link -> line(link, now));
  }

  private Line line(LinkName link, Now now) {
    return lines.computeIfAbsent(
        link, any -> new Line(new LinkUsage(zone, now), 1, now.monoMillis()));
  }

  /** Counts the links' traffic since the last call. */
  synchronized void count(Now now, Collection<LinkStatus> links) {
    followClock(now);
    for (LinkStatus link : links) {
      if (link.wireBytes() > 0) {
        Line line = line(link.name(), now);
        // The counter restarts at 0 if the link was replaced by another with the same name.
        long moved = link.wireBytes() - (link.wireBytes() < line.seenBytes ? 0 : line.seenBytes);
        line.seenBytes = link.wireBytes();
        if (moved > 0) {
          line.account.add(now, TrafficAmount.of(moved, line.slower));
          payer(link.name())
              .ifPresent(own -> own.account.add(now, TrafficAmount.of(moved, own.slower)));
        }
      }
    }
  }

  /**
   * Returns the link whose budget is also charged. A link to a shared address uses the connection
   * of the first metered link.
   */
  private Optional<Line> payer(LinkName link) {
    return OwnLinks.isShared(link) && !tariffs.containsKey(link)
        ? tariffs.keySet().stream().min(LinkName::compareTo).map(name -> lines.get(name))
        : Optional.empty();
  }

  private void followClock(Now now) {
    long step = now.wallMillis() - last.wallMillis() - (now.monoMillis() - last.monoMillis());
    if (Math.abs(step) >= ClockStep.STEP_MILLIS_MIN) {
      lines.values().forEach(line -> line.account.clockSet(now, step));
      steadySinceMono = now.monoMillis();
    }
    last = now;
    if (WallTime.isPlausible(now.wallMillis())
        && now.monoMillis() - steadySinceMono > LinkUsage.FRESH_MILLIS) {
      steadySinceMono = now.monoMillis();
      lines.forEach(
          (link, line) -> {
            long moved = line.account.correct(now);
            if (moved > 0) {
              LOG.info(
                  "link={} traffic=corrected bytes={} reason=\"traffic with an invalid date"
                      + " was moved to today\"",
                  link,
                  moved);
            }
          });
    }
  }

  /**
   * Throttles the links to their budgets.
   *
   * @return the slowdown factor of each link that has a budget
   */
  synchronized SortedMap<LinkName, Integer> pauses(Now now) {
    SortedMap<LinkName, Integer> pauses = new TreeMap<>();
    tariffs.forEach(
        (link, tariff) -> {
          if (tariff.hasBudget()) {
            Line line = lines.get(link);
            adapt(now, link, line, tariff.monthBytesMax());
            pauses.put(link, line.slower);
          }
        });
    return pauses;
  }

  private void adapt(Now now, LinkName link, Line line, long budget) {
    long used = line.account.monthBytes(now);
    if (!WallTime.isPlausible(now.wallMillis())) {
      return; // the month is unknown
    }
    double usualPerMilli =
        (double) line.account.lately(now).usual()
            / Math.max(DAY_MILLIS, line.account.latelyMillis(now));
    int next = BudgetThrottle.next(line.slower, budget - used, usualPerMilli * restMillis(now));
    boolean settled = now.monoMillis() - line.changedMono >= FASTER_MILLIS_MIN;
    if (next > line.slower || (next < line.slower && settled)) {
      LOG.info(
          "link={} pauses={} was={} month_bytes={} budget_bytes={} reason=\"{}\"",
          link,
          next,
          line.slower,
          used,
          budget,
          reason(next > line.slower, used >= budget));
      line.slower = next;
      line.changedMono = now.monoMillis();
    }
  }

  private static String reason(boolean slower, boolean usedUp) {
    if (usedUp) {
      return "the budget of the month is used up";
    }
    return slower
        ? "the budget would not last until the end of the month"
        : "the budget lasts until the end of the month";
  }

  private long restMillis(Now now) {
    return month(now).plusMonths(1).atDay(1).atStartOfDay(zone).toInstant().toEpochMilli()
        - now.wallMillis();
  }

  private YearMonth month(Now now) {
    return YearMonth.from(Instant.ofEpochMilli(now.wallMillis()).atZone(zone));
  }

  /** Returns a link's traffic; empty if that is not counted. */
  synchronized Optional<DataUse> use(Now now, LinkName link) {
    return Optional.ofNullable(lines.get(link))
        .map(
            line ->
                new DataUse(
                    line.account.todayBytes(now),
                    line.account.monthBytes(now),
                    pace(now, line.account),
                    Optional.ofNullable(tariffs.get(link)),
                    line.slower));
  }

  private OptionalLong pace(Now now, LinkUsage account) {
    long millis = account.latelyMillis(now);
    if (millis < LinkUsage.PACE_MILLIS_MIN) {
      return OptionalLong.empty();
    }
    double days = (double) millis / DAY_MILLIS;
    return OptionalLong.of(
        Math.round(account.lately(now).bytes() / days * month(now).lengthOfMonth()));
  }

  /** Returns the usage to save. */
  synchronized SortedMap<LinkName, Kept> kept() {
    SortedMap<LinkName, Kept> kept = new TreeMap<>();
    lines.forEach(
        (link, line) -> {
          if (!line.account.days().isEmpty()) {
            kept.put(
                link, new Kept(line.account.begunWallMillis(), line.slower, line.account.days()));
          }
        });
    while (kept.size() > LINKS_MAX) {
      kept.remove(
          kept.entrySet().stream()
              .min(Map.Entry.comparingByValue(TrafficMeter::byNewestDay))
              .orElseThrow()
              .getKey());
    }
    return kept;
  }

  private static int byNewestDay(Kept one, Kept other) {
    return one.days.lastKey().compareTo(other.days.lastKey());
  }
}
