package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.ScheduleReading;
import io.echofield.swarmkit.core.text.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of a schedule on this machine at one moment.
 *
 * @param lastRunMillis the start time of the last finished run; -1 if there is none
 * @param nextRunMillis the time of the next run; 0 while the clock is not set
 * @param failures the number of consecutive failed runs
 * @param skippedRuns the number of skipped runs; see {@link ScheduleReading#SKIPPED}
 * @param waitReason why a run that is due has not started
 */
record ScheduleStatus(
    ScheduledAction schedule,
    long lastRunMillis,
    long nextRunMillis,
    long failures,
    String result,
    OptionalLong skippedRuns,
    boolean running,
    Optional<Reason> waitReason) {
  /** Sentinel for a next-run time that means "at the next boot". Also used in health reports. */
  static final long AT_BOOT_MILLIS = 1_000;

  /** Returns this schedule's readings for the health report. */
  Findings findings() {
    String name = schedule.name();
    List<Reading> readings = new ArrayList<>();
    SortedMap<String, String> reasons = new TreeMap<>();
    readings.add(ScheduleReading.NEXT_RUN.of(name, nextRunMillis / 1_000));
    if (lastRunMillis >= 0) {
      readings.add(ScheduleReading.LAST_RUN.of(name, lastRunMillis / 1_000));
    }
    if (failures > 0) {
      Reading failed = ScheduleReading.FAILURES.of(name, failures);
      readings.add(failed);
      reasons.put(failed.name(), result.lines().findFirst().orElse(""));
    }
    skippedRuns.ifPresent(count -> readings.add(ScheduleReading.SKIPPED.of(name, count)));
    return new Findings(readings, List.of(), reasons);
  }
}
