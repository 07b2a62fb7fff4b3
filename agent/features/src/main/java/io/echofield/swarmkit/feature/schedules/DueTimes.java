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
 * Decides when one schedule starts on one machine. One thread.
 *
 * <p>Only the latest due time counts, so missed runs never pile up. A clock that goes back applies
 * immediately, since the earlier one may have been years ahead; the due times that were handled
 * last are remembered, so that they do not count twice.
 */
final class DueTimes {
  /** A due time that is noticed later than this was missed. */
  private static final long MISSED_MILLIS = 60_000;

  /** Machines that get power together make up their runs within this time. */
  private static final long CATCH_UP_SPREAD_MILLIS = 60_000;

  /** Least real time from a start to a run that is made up, however the clock jumps. */
  private static final long REST_MILLIS = 3_600_000;

  /** As in Debian's cron, a larger change of the time zone is taken for a correction. */
  private static final long ZONE_SHIFT_MILLIS_MAX = 3 * 3_600_000;

  /** A new {@code @reboot} schedule runs in this boot only if that is more recent. */
  private static final long BOOTING_MILLIS = 10 * 60_000;

  private static final long NONE = Long.MIN_VALUE;

  // fixed
  private final Timetable when;

  private final long delayMillis;
  private final long catchUpMillis;

  // durable
  private ZoneId zone;

  /** The due time up to which nothing is left to do. */
  private long settledMillis = NONE;

  private final List<Long> handled = new ArrayList<>();

  // while the process runs
  private long latestMillis = Long.MAX_VALUE;
  private long nextMillis = NONE;
  private long startedMono = NONE;
  private Optional<Due> due = Optional.empty();

  /**
   * A run that is to be made.
   *
   * @param missed whether its time passed while the node was stopped, or by a jump of the clock
   * @param fromMillis when it may start; {@code fromMono} is the same by the monotonic clock
   */
  record Due(long millis, boolean missed, long fromMillis, long fromMono) {}

  /** Continues from what {@link #row} returned, unless that was for other times. */
  DueTimes(Timetable when, ZoneId zone, NodeId machine, Map<?, ?> stored) {
    this.when = when;
    String last = String.valueOf(stored.get("times")).replaceFirst(".* ", "");
    this.zone = ZoneId.getAvailableZoneIds().contains(last) ? ZoneId.of(last) : zone;
    this.delayMillis = when.delayMillis(machine);
    this.catchUpMillis =
        Timetable.delayMillis(machine, Math.min(when.spreadMillis(), CATCH_UP_SPREAD_MILLIS));
    // The zone's rules may have been updated since.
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

  /** Returns the durable part. */
  Row row() {
    return new Row()
        .with("times", times())
        .with("settled", settledMillis)
        .with("handled", List.copyOf(handled));
  }

  /**
   * Follows the machine's time zone; returns whether the durable part has changed. The local times
   * that have run stay the same, so a ship that sails on neither skips nor repeats one.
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
    latestMillis = Long.MAX_VALUE; // so that the next look starts again
    return true;
  }

  /** Follows the clock; returns whether the durable part has changed. */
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

  /** An interval counts real time: once half of it has passed, no due time is a repeat. */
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

  /** Returns the run that is to be made, as of the last {@link #look}. */
  Optional<Due> due() {
    return due;
  }

  /** Ends the latest due time, whether or not it has a run. */
  void settle() {
    due = Optional.empty();
    settledMillis = latestMillis;
    handled.add(latestMillis);
    // More would leave out runs for days after a clock was ahead.
    int kept = when.hasFixedTimes() ? 2 * Math.min(when.at().size(), ScheduleReader.TIMES_MAX) : 1;
    handled.subList(0, Math.max(0, handled.size() - kept)).clear();
  }

  /** Settles the due time for a run; returns what undoes that if the run cannot start. */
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

  /** Returns when the next run is to start, which is past while it waits. After a {@link #look}. */
  long nextRunMillis() {
    long next = nextMillis;
    while (handled.contains(next)) {
      next = when.next(next, zone, delayMillis);
    }
    return due.isPresent() ? Math.min(due.get().fromMillis(), next) : next;
  }
}
