package io.echofield.swarmkit.feature.traffic;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
  static final long SPEED_UP_INTERVAL_MILLIS_MIN = Duration.ofHours(1).toMillis();

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * The saved usage of one link.
   *
   * @param startWallMillis when counting began
   * @param slowdown the factor by which the node's intervals are lengthened
   */
  record SavedUsage(long startWallMillis, int slowdown, SortedMap<LocalDate, TrafficAmount> days) {
    SavedUsage {
      days = Collections.unmodifiableSortedMap(new TreeMap<>(days));
    }
  }

  private static final class LinkState {
    final LinkUsage usage;
    int slowdown;
    long changedMono;

    /** The link's traffic when it was last counted. */
    long seenBytes;

    LinkState(LinkUsage usage, int slowdown, long monoMillis) {
      this.usage = usage;
      this.slowdown = slowdown;
      this.changedMono = monoMillis;
    }
  }

  // Set at construction.
  private final ZoneId zone;
  private final Map<LinkName, Tariff> tariffs;

  // Guarded by this.
  private final SortedMap<LinkName, LinkState> stateByLink = new TreeMap<>();

  @GuardedBy("this")
  private Now lastCountedAt;

  @GuardedBy("this")
  private long steadySinceMono;

  /**
   * Restores the usage from a file.
   *
   * @param tariffs the tariffs of the metered links
   */
  TrafficMeter(
      Now now, ZoneId zone, Map<LinkName, Tariff> tariffs, Map<LinkName, SavedUsage> saved) {
    this.zone = zone;
    this.tariffs = Map.copyOf(tariffs);
    this.lastCountedAt = now;
    this.steadySinceMono = now.monoMillis();
    saved.forEach((link, each) -> {
      LinkUsage usage = new LinkUsage(zone, each.startWallMillis, each.days);
      boolean saves = tariffs.getOrDefault(link, Tariff.OPEN).hasBudget();
      stateByLink.put(link, new LinkState(usage, saves ? each.slowdown : 1, now.monoMillis()));
    });
    tariffs.keySet().forEach(link -> stateOf(link, now));
  }

  private LinkState stateOf(LinkName link, Now now) {
    return stateByLink.computeIfAbsent(
        link, any -> new LinkState(new LinkUsage(zone, now), 1, now.monoMillis()));
  }

  /** Counts the links' traffic since the last call. */
  synchronized void count(Now now, Collection<LinkStatus> links) {
    handleClockChange(now);
    for (LinkStatus link : links) {
      if (link.wireBytes() > 0) {
        LinkState state = stateOf(link.name(), now);
        // The counter restarts at 0 if the link was replaced by another with the same name.
        long moved = link.wireBytes() - (link.wireBytes() < state.seenBytes ? 0 : state.seenBytes);
        state.seenBytes = link.wireBytes();
        if (moved > 0) {
          state.usage.add(now, TrafficAmount.of(moved, state.slowdown));
          chargedLink(link.name())
              .ifPresent(own -> own.usage.add(now, TrafficAmount.of(moved, own.slowdown)));
        }
      }
    }
  }

  /**
   * Returns the link whose budget is also charged. A link to a shared address uses the connection
   * of the first metered link.
   */
  private Optional<LinkState> chargedLink(LinkName link) {
    return OwnLinks.isShared(link) && !tariffs.containsKey(link)
        ? tariffs.keySet().stream().min(LinkName::compareTo).map(name -> stateByLink.get(name))
        : Optional.empty();
  }

  @GuardedBy("this")
  private void handleClockChange(Now now) {
    long step =
        now.wallMillis()
            - lastCountedAt.wallMillis()
            - (now.monoMillis() - lastCountedAt.monoMillis());
    if (Math.abs(step) >= ClockStep.STEP_MILLIS_MIN) {
      stateByLink.values().forEach(state -> state.usage.onClockStep(now, step));
      steadySinceMono = now.monoMillis();
    }
    lastCountedAt = now;
    if (WallTime.isPlausible(now.wallMillis())
        && now.monoMillis() - steadySinceMono > LinkUsage.REDATE_WINDOW_MILLIS) {
      steadySinceMono = now.monoMillis();
      stateByLink.forEach((link, state) -> {
        long moved = state.usage.fixImpossibleDates(now);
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
  synchronized SortedMap<LinkName, Integer> updateSlowdowns(Now now) {
    SortedMap<LinkName, Integer> slowdowns = new TreeMap<>();
    tariffs.forEach((link, tariff) -> {
      if (tariff.hasBudget()) {
        LinkState state = stateByLink.get(link);
        adapt(now, link, state, tariff.monthBytesMax());
        slowdowns.put(link, state.slowdown);
      }
    });
    return slowdowns;
  }

  private void adapt(Now now, LinkName link, LinkState state, long budget) {
    long used = state.usage.monthBytes(now);
    if (!WallTime.isPlausible(now.wallMillis())) {
      return; // the month is unknown
    }
    double unthrottledPerMilli =
        (double) state.usage.recentTraffic(now).unthrottledBytes()
            / Math.max(DAY_MILLIS, state.usage.recentPeriodMillis(now));
    int next =
        BudgetThrottle.nextSlowdown(
            state.slowdown, budget - used, unthrottledPerMilli * millisLeftInMonth(now));
    boolean settled = now.monoMillis() - state.changedMono >= SPEED_UP_INTERVAL_MILLIS_MIN;
    if (next > state.slowdown || (next < state.slowdown && settled)) {
      LOG.info(
          "link={} pauses={} was={} month_bytes={} budget_bytes={} reason=\"{}\"",
          link,
          next,
          state.slowdown,
          used,
          budget,
          reason(next > state.slowdown, used >= budget));
      state.slowdown = next;
      state.changedMono = now.monoMillis();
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

  private long millisLeftInMonth(Now now) {
    return month(now).plusMonths(1).atDay(1).atStartOfDay(zone).toInstant().toEpochMilli()
        - now.wallMillis();
  }

  private YearMonth month(Now now) {
    return YearMonth.from(Instant.ofEpochMilli(now.wallMillis()).atZone(zone));
  }

  /** Returns a link's traffic; empty if that is not counted. */
  synchronized Optional<DataUse> usage(Now now, LinkName link) {
    return Optional.ofNullable(stateByLink.get(link))
        .map(state ->
            new DataUse(
                state.usage.todayBytes(now),
                state.usage.monthBytes(now),
                monthlyForecast(now, state.usage),
                Optional.ofNullable(tariffs.get(link)),
                state.slowdown));
  }

  private OptionalLong monthlyForecast(Now now, LinkUsage usage) {
    long millis = usage.recentPeriodMillis(now);
    if (millis < LinkUsage.FORECAST_MILLIS_MIN) {
      return OptionalLong.empty();
    }
    double days = (double) millis / DAY_MILLIS;
    return OptionalLong.of(
        Math.round(usage.recentTraffic(now).bytes() / days * month(now).lengthOfMonth()));
  }

  /** Returns the usage to save. */
  synchronized SortedMap<LinkName, SavedUsage> snapshot() {
    SortedMap<LinkName, SavedUsage> saved = new TreeMap<>();
    stateByLink.forEach((link, state) -> {
      if (!state.usage.days().isEmpty()) {
        saved.put(
            link,
            new SavedUsage(state.usage.startWallMillis(), state.slowdown, state.usage.days()));
      }
    });
    while (saved.size() > LINKS_MAX) {
      saved.remove(
          saved.entrySet().stream()
              .min(Map.Entry.comparingByValue(TrafficMeter::byNewestDay))
              .orElseThrow()
              .getKey());
    }
    return saved;
  }

  private static int byNewestDay(SavedUsage one, SavedUsage other) {
    return one.days.lastKey().compareTo(other.days.lastKey());
  }
}
