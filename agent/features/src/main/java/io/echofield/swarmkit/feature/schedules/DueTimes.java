package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.machine.MachineZone;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Decides when one schedule starts on one machine. Not thread-safe.
 *
 * <p>Only the latest due time applies, so missed runs never pile up. A clock that is set back takes
 * effect immediately, since it may have been years ahead; recently handled due times are remembered
 * so that they do not run twice.
 */
final class DueTimes {
  /** Delay after which a due run is considered missed. */
  private static final long MISSED_AFTER_MILLIS = 60_000;

  /** Time over which catch-up runs are spread, for machines that power up together. */
  private static final long CATCH_UP_SPREAD_MILLIS = 60_000;

  /**
   * Minimum monotonic time between a run's start and a catch-up run, however the wall clock jumps.
   */
  private static final long CATCH_UP_GAP_MILLIS_MIN = 3_600_000;

  /** Time zone shift at which a change is treated as a correction, as in Debian's cron. */
  private static final long ZONE_SHIFT_MILLIS_MAX = 3 * 3_600_000;

  /** Maximum uptime at which a new {@code @reboot} schedule still runs for the current boot. */
  private static final long BOOT_WINDOW_MILLIS = 10 * 60_000;

  private static final long NONE = Long.MIN_VALUE;

  // Set at construction.
  private final Timetable timetable;

  private final long delayMillis;
  private final long catchUpMillis;

  // Persistent state.
  private ZoneId zone;

  /** The time up to which all due runs have been handled. */
  private long handledUntilMillis = NONE;

  private final List<Long> handledTimes = new ArrayList<>();

  // In-memory state.
  private long latestMillis = Long.MAX_VALUE;
  private long nextMillis = NONE;
  private long startedMono = NONE;
  private Optional<DueRun> due = Optional.empty();

  /**
   * A run that is due.
   *
   * @param missed whether the due time passed while the node was stopped, or was skipped by a clock
   *     jump
   * @param fromMillis the earliest start time of the run; {@code fromMono} is the same time on the
   *     monotonic clock
   */
  record DueRun(long millis, boolean missed, long fromMillis, long fromMono) {}

  /** Restores the state that {@link #row} returned, unless it belongs to a different timetable. */
  DueTimes(Timetable timetable, ZoneId zone, NodeId machine, Map<?, ?> stored) {
    this.timetable = timetable;
    String last = String.valueOf(stored.get("times")).replaceFirst(".* ", "");
    this.zone = ZoneId.getAvailableZoneIds().contains(last) ? ZoneId.of(last) : zone;
    this.delayMillis = timetable.delayMillis(machine);
    this.catchUpMillis =
        Timetable.delayMillis(machine, Math.min(timetable.spreadMillis(), CATCH_UP_SPREAD_MILLIS));
    // Compare only the zone's name, because its rules may have been updated.
    String before = MachineZone.nameOf(String.valueOf(stored.get("times")));
    if (MachineZone.nameOf(timetableKey()).equals(before)
        && stored.get("handled") instanceof List<?> list) {
      handledUntilMillis = ScheduleFile.asLong(stored.get("settled"), NONE);
      list.forEach(each -> handledTimes.add(ScheduleFile.asLong(each, NONE)));
    }
  }

  private String timetableKey() {
    return timetable.text()
        + " +"
        + Spans.text(delayMillis)
        + (timetable.needsClock() ? " " + zone : "");
  }

  /** Returns the persistent state. */
  Row row() {
    return new Row()
        .with("times", timetableKey())
        .with("settled", handledUntilMillis)
        .with("handled", List.copyOf(handledTimes));
  }

  /**
   * Switches to another time zone and returns whether the persistent state has changed. Handled due
   * times keep their local time, so a machine that crosses zones neither skips nor repeats a run.
   */
  boolean changeZone(ZoneId other) {
    if (other.equals(zone) || !timetable.needsClock()) {
      return false;
    }
    if (handledUntilMillis != NONE && timetable.hasFixedTimes()) {
      LongUnaryOperator moved =
          millis ->
              Instant.ofEpochMilli(millis)
                  .atZone(zone)
                  .withZoneSameLocal(other)
                  .toInstant()
                  .toEpochMilli();
      long settled = moved.applyAsLong(handledUntilMillis);
      handledUntilMillis =
          Math.abs(settled - handledUntilMillis) < ZONE_SHIFT_MILLIS_MAX ? settled : NONE;
      handledTimes.replaceAll(moved::applyAsLong);
      if (handledUntilMillis == NONE) {
        handledTimes.clear();
      }
    }
    zone = other;
    latestMillis = Long.MAX_VALUE; // Forces the next update to recompute the due times.
    return true;
  }

  /** Updates the due run for the current time. Returns whether the persistent state has changed. */
  boolean update(long millis, long mono) {
    if (millis >= latestMillis && millis < nextMillis) {
      return false;
    }
    boolean first = nextMillis == NONE;
    latestMillis = timetable.latest(millis, zone, delayMillis);
    nextMillis = timetable.next(millis, zone, delayMillis);
    due = Optional.empty();
    if (handledUntilMillis == NONE) {
      markHandled(); // a new schedule has missed nothing
      return true;
    } else if (latestMillis <= handledUntilMillis || isRepeat(mono)) {
      boolean moved = latestMillis != handledUntilMillis;
      handledUntilMillis = latestMillis;
      return moved;
    }
    boolean missed = first || millis - latestMillis > MISSED_AFTER_MILLIS;
    long rested = startedMono == NONE ? mono : startedMono + minGapMillis(missed);
    long wait = Math.max(missed ? catchUpMillis : 0, rested - mono);
    due =
        Optional.of(
            new DueRun(
                latestMillis,
                missed,
                missed || wait > 0 ? millis + wait : latestMillis,
                mono + wait));
    return false;
  }

  /**
   * As {@link #update}, for {@code @reboot}. The number of a boot takes the place of a due time.
   */
  boolean updateForBoot(Supplier<ScheduleRuns.Boot> boots, long millis, long mono) {
    if (nextMillis == NONE) {
      ScheduleRuns.Boot boot = boots.get();
      latestMillis = boot.number();
      nextMillis = ScheduleStatus.AT_BOOT_MILLIS;
      if (handledUntilMillis == NONE && mono - boot.mono() > BOOT_WINDOW_MILLIS) {
        markHandled();
        return true;
      }
      due =
          handledUntilMillis == latestMillis
              ? Optional.empty()
              : Optional.of(new DueRun(millis, false, millis, mono));
    }
    return false;
  }

  /**
   * Whether the latest due time was already handled. For an interval this is never so once half of
   * it has passed on the monotonic clock.
   */
  private boolean isRepeat(long mono) {
    boolean rested =
        timetable.timesOfDay().isEmpty()
            && startedMono != NONE
            && mono - startedMono >= timetable.everyMillis() / 2;
    return handledTimes.contains(latestMillis) && !rested;
  }

  private long minGapMillis(boolean missed) {
    if (timetable.timesOfDay().isEmpty()) {
      return Math.min(CATCH_UP_GAP_MILLIS_MIN, timetable.everyMillis() / 2);
    }
    return missed ? CATCH_UP_GAP_MILLIS_MIN : 0;
  }

  /** Returns the run that is due, as of the last {@link #update}. */
  Optional<DueRun> due() {
    return due;
  }

  /** Marks the latest due time as handled, whether or not it was run. */
  void markHandled() {
    due = Optional.empty();
    handledUntilMillis = latestMillis;
    handledTimes.add(latestMillis);
    // Remembering more due times would skip runs for days after the clock was ahead.
    int kept =
        timetable.hasFixedTimes()
            ? 2 * Math.min(timetable.timesOfDay().size(), ScheduleReader.TIMES_MAX)
            : 1;
    handledTimes.subList(0, Math.max(0, handledTimes.size() - kept)).clear();
  }

  /** Marks the due run as started. Returns an action that undoes this if the run cannot start. */
  Runnable start(long mono) {
    Optional<DueRun> dueBefore = due;
    long settledBefore = handledUntilMillis;
    long startedBefore = startedMono;
    List<Long> handledBefore = List.copyOf(handledTimes);
    markHandled();
    startedMono = mono;
    return () -> {
      due = dueBefore;
      handledUntilMillis = settledBefore;
      startedMono = startedBefore;
      handledTimes.clear();
      handledTimes.addAll(handledBefore);
    };
  }

  /**
   * Returns the start time of the next run, which is in the past while the run is waiting. Call
   * after {@link #update}.
   */
  long nextRunMillis() {
    long next = nextMillis;
    while (handledTimes.contains(next)) {
      next = timetable.next(next, zone, delayMillis);
    }
    return due.isPresent() ? Math.min(due.get().fromMillis(), next) : next;
  }
}
