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
  /** A due time that is noticed later than this was missed. */
  private static final long MISSED_MILLIS = 60_000;

  /** Time over which catch-up runs are spread, for machines that power up together. */
  private static final long CATCH_UP_SPREAD_MILLIS = 60_000;

  /**
   * Minimum monotonic time between a run's start and a catch-up run, however the wall clock jumps.
   */
  private static final long REST_MILLIS = 3_600_000;

  /** Time zone shift at which a change is treated as a correction, as in Debian's cron. */
  private static final long ZONE_SHIFT_MILLIS_MAX = 3 * 3_600_000;

  /** Maximum uptime at which a new {@code @reboot} schedule still runs for the current boot. */
  private static final long BOOTING_MILLIS = 10 * 60_000;

  private static final long NONE = Long.MIN_VALUE;

  // Set at construction.
  private final Timetable when;

  private final long delayMillis;
  private final long catchUpMillis;

  // Persistent state.
  private ZoneId zone;

  /** The due time up to which nothing is left to do. */
  private long settledMillis = NONE;

  private final List<Long> handled = new ArrayList<>();

  // In-memory state.
  private long latestMillis = Long.MAX_VALUE;
  private long nextMillis = NONE;
  private long startedMono = NONE;
  private Optional<Due> due = Optional.empty();

  /**
   * A run that is due.
   *
   * @param missed whether the due time passed while the node was stopped, or was skipped by a clock
   *     jump
   * @param fromMillis when it may start; {@code fromMono} is the same by the monotonic clock
   */
  record Due(long millis, boolean missed, long fromMillis, long fromMono) {}

  /** Restores the state that {@link #row} returned, unless it belongs to a different timetable. */
  DueTimes(Timetable when, ZoneId zone, NodeId machine, Map<?, ?> stored) {
    this.when = when;
    String last = String.valueOf(stored.get("times")).replaceFirst(".* ", "");
    this.zone = ZoneId.getAvailableZoneIds().contains(last) ? ZoneId.of(last) : zone;
    this.delayMillis = when.delayMillis(machine);
    this.catchUpMillis =
        Timetable.delayMillis(machine, Math.min(when.spreadMillis(), CATCH_UP_SPREAD_MILLIS));
    // Compare only the zone's name, because its rules may have been updated.
    String before = MachineZone.nameOf(String.valueOf(stored.get("times")));
    if (MachineZone.nameOf(times()).equals(before)
        && stored.get("handled") instanceof List<?> list) {
      settledMillis = ScheduleFile.number(stored.get("settled"), NONE);
      list.forEach(each -> handled.add(ScheduleFile.number(each, NONE)));
    }
  }

  private String times() {
    return when.text() + " +" + Spans.text(delayMillis) + (when.needsClock() ? " " + zone : "");
  }

  /** Returns the persistent state. */
  Row row() {
    return new Row()
        .with("times", times())
        .with("settled", settledMillis)
        .with("handled", List.copyOf(handled));
  }

  /**
   * Switches to another time zone and returns whether the persistent state has changed. Handled due
   * times keep their local time, so a machine that crosses zones neither skips nor repeats a run.
   */
  boolean moveTo(ZoneId other) {
    if (other.equals(zone) || !when.needsClock()) {
      return false;
    }
    if (settledMillis != NONE && when.hasFixedTimes()) {
      LongUnaryOperator moved =
          millis ->
              Instant.ofEpochMilli(millis)
                  .atZone(zone)
                  .withZoneSameLocal(other)
                  .toInstant()
                  .toEpochMilli();
      long settled = moved.applyAsLong(settledMillis);
      settledMillis = Math.abs(settled - settledMillis) < ZONE_SHIFT_MILLIS_MAX ? settled : NONE;
      handled.replaceAll(moved::applyAsLong);
      if (settledMillis == NONE) {
        handled.clear();
      }
    }
    zone = other;
    latestMillis = Long.MAX_VALUE; // Forces the next update to recompute the due times.
    return true;
  }

  /** Updates the due run for the current time. Returns whether the persistent state has changed. */
  boolean look(long millis, long mono) {
    if (millis >= latestMillis && millis < nextMillis) {
      return false;
    }
    boolean first = nextMillis == NONE;
    latestMillis = when.latest(millis, zone, delayMillis);
    nextMillis = when.next(millis, zone, delayMillis);
    due = Optional.empty();
    if (settledMillis == NONE) {
      settle(); // a new schedule has missed nothing
      return true;
    } else if (latestMillis <= settledMillis || isRepeat(mono)) {
      boolean moved = latestMillis != settledMillis;
      settledMillis = latestMillis;
      return moved;
    }
    boolean missed = first || millis - latestMillis > MISSED_MILLIS;
    long rested = startedMono == NONE ? mono : startedMono + restMillis(missed);
    long wait = Math.max(missed ? catchUpMillis : 0, rested - mono);
    due =
        Optional.of(
            new Due(
                latestMillis,
                missed,
                missed || wait > 0 ? millis + wait : latestMillis,
                mono + wait));
    return false;
  }

  /** As {@link #look}, for {@code @reboot}. The number of a boot takes the place of a due time. */
  boolean lookAtBoot(Supplier<ScheduleRuns.Boot> boots, long millis, long mono) {
    if (nextMillis == NONE) {
      ScheduleRuns.Boot boot = boots.get();
      latestMillis = boot.number();
      nextMillis = ScheduleStatus.AT_BOOT_MILLIS;
      if (settledMillis == NONE && mono - boot.mono() > BOOTING_MILLIS) {
        settle();
        return true;
      }
      due =
          settledMillis == latestMillis
              ? Optional.empty()
              : Optional.of(new Due(millis, false, millis, mono));
    }
    return false;
  }

  /**
   * Whether the latest due time was already handled. For an interval this is never so once half of
   * it has passed on the monotonic clock.
   */
  private boolean isRepeat(long mono) {
    boolean rested =
        when.at().isEmpty() && startedMono != NONE && mono - startedMono >= when.everyMillis() / 2;
    return handled.contains(latestMillis) && !rested;
  }

  private long restMillis(boolean missed) {
    if (when.at().isEmpty()) {
      return Math.min(REST_MILLIS, when.everyMillis() / 2);
    }
    return missed ? REST_MILLIS : 0;
  }

  /** Returns the run that is due, as of the last {@link #look}. */
  Optional<Due> due() {
    return due;
  }

  /** Marks the latest due time as handled, whether or not it was run. */
  void settle() {
    due = Optional.empty();
    settledMillis = latestMillis;
    handled.add(latestMillis);
    // Remembering more due times would skip runs for days after the clock was ahead.
    int kept = when.hasFixedTimes() ? 2 * Math.min(when.at().size(), ScheduleReader.TIMES_MAX) : 1;
    handled.subList(0, Math.max(0, handled.size() - kept)).clear();
  }

  /** Marks the due run as started. Returns an action that undoes this if the run cannot start. */
  Runnable start(long mono) {
    Optional<Due> dueBefore = due;
    long settledBefore = settledMillis;
    long startedBefore = startedMono;
    List<Long> handledBefore = List.copyOf(handled);
    settle();
    startedMono = mono;
    return () -> {
      due = dueBefore;
      settledMillis = settledBefore;
      startedMono = startedBefore;
      handled.clear();
      handled.addAll(handledBefore);
    };
  }

  /**
   * Returns the start time of the next run, which is in the past while the run is waiting. Call
   * after {@link #look}.
   */
  long nextRunMillis() {
    long next = nextMillis;
    while (handled.contains(next)) {
      next = when.next(next, zone, delayMillis);
    }
    return due.isPresent() ? Math.min(due.get().fromMillis(), next) : next;
  }
}
