package io.echofield.swarmkit.app.settings.schedules;

import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.feature.schedules.ScheduledAction;
import io.echofield.swarmkit.feature.schedules.SchedulesModule;
import io.echofield.swarmkit.setting.SettingValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds the schedules of shared configurations to those of one machine. Not thread-safe. */
public final class SharedSchedules {
  private final Settings own;
  private final Map<String, EffectiveSetting> chosen;
  private final List<ScheduledAction> all;

  /**
   * Starts from the machine's own schedules. {@code chosen} receives the origin of each schedule
   * that is added.
   */
  public SharedSchedules(Settings own, Map<String, EffectiveSetting> chosen) {
    this.own = own;
    this.chosen = chosen;
    this.all = new ArrayList<>(ScheduleCheck.of(own));
  }

  /**
   * Adds the schedules of a shared configuration. They replace earlier shared schedules that do the
   * same, but never one from the machine's own file.
   *
   * @return a remark for each schedule that is skipped
   */
  public List<String> add(Layer text) {
    List<SourcedValue<ScheduledAction>> written = text.orElse(SettingKey.SCHEDULES, List.of());
    if (written.isEmpty()) {
      return List.of();
    }
    for (ScheduledAction earlier : List.copyOf(all)) {
      if (earlier.shared() && written.stream().anyMatch(each -> each.value().doesSameAs(earlier))) {
        all.remove(earlier);
        chosen.remove(SchedulesModule.SCHEDULES.key(earlier));
      }
    }
    ScheduleCheck check = ScheduleCheck.withScripts(own);
    List<String> remarks = new ArrayList<>();
    for (SourcedValue<ScheduledAction> each : written) {
      ScheduledAction given = each.value();
      ScheduledAction schedule =
          ScheduledAction.among(
              all,
              given.action(),
              given.parameters(),
              given.when(),
              true,
              given.parallel(),
              given.catchUp());
      Optional<String> why = refusal(schedule, check);
      if (why.isPresent()) {
        remarks.add("the schedule in line " + each.origin().line() + " is left out: " + why.get());
      } else {
        all.add(schedule);
        chosen.put(
            SchedulesModule.SCHEDULES.key(schedule),
            new EffectiveSetting(schedule.text(), each.origin()));
      }
    }
    return remarks;
  }

  private Optional<String> refusal(ScheduledAction schedule, ScheduleCheck check) {
    if (ScheduleCheck.of(own).stream().anyMatch(schedule::doesSameAs)) {
      return Optional.of("this machine's own file has a schedule for " + schedule.action());
    } else if (all.size() >= ScheduledAction.COUNT_MAX) {
      return Optional.of("there are too many schedules");
    }
    return check.refusal(schedule, Stream.concat(all.stream(), Stream.of(schedule)).toList());
  }

  /** Returns the machine's feature settings, including all schedules added so far. */
  public SettingValues values() {
    return own.features().with(SchedulesModule.SCHEDULES, List.copyOf(all));
  }
}
