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
  private final Settings localSettings;
  private final Map<String, EffectiveSetting> effectiveByKey;
  private final List<ScheduledAction> schedules;

  /**
   * Starts from the machine's own schedules. {@code effectiveByKey} receives the origin of each
   * schedule that is added.
   */
  public SharedSchedules(Settings localSettings, Map<String, EffectiveSetting> effectiveByKey) {
    this.localSettings = localSettings;
    this.effectiveByKey = effectiveByKey;
    this.schedules = new ArrayList<>(ScheduleCheck.schedulesOf(localSettings));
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
    for (ScheduledAction earlier : List.copyOf(schedules)) {
      if (earlier.shared()
          && written.stream().anyMatch(each -> each.value().hasSameAction(earlier))) {
        schedules.remove(earlier);
        effectiveByKey.remove(SchedulesModule.SCHEDULES.key(earlier));
      }
    }
    ScheduleCheck check = ScheduleCheck.withScripts(localSettings);
    List<String> remarks = new ArrayList<>();
    for (SourcedValue<ScheduledAction> each : written) {
      ScheduledAction given = each.value();
      ScheduledAction schedule =
          ScheduledAction.withUniqueName(
              schedules,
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
        schedules.add(schedule);
        effectiveByKey.put(
            SchedulesModule.SCHEDULES.key(schedule),
            new EffectiveSetting(schedule.text(), each.origin()));
      }
    }
    return List.copyOf(remarks);
  }

  private Optional<String> refusal(ScheduledAction schedule, ScheduleCheck check) {
    if (ScheduleCheck.schedulesOf(localSettings).stream().anyMatch(schedule::hasSameAction)) {
      return Optional.of("this machine's own file has a schedule for " + schedule.action());
    } else if (schedules.size() >= ScheduledAction.COUNT_MAX) {
      return Optional.of("there are too many schedules");
    }
    return check.refusal(schedule, Stream.concat(schedules.stream(), Stream.of(schedule)).toList());
  }

  /** Returns the machine's feature settings, including all schedules added so far. */
  public SettingValues values() {
    return localSettings.features().with(SchedulesModule.SCHEDULES, List.copyOf(schedules));
  }
}
