package io.echofield.swarmkit.feature.schedules;

import com.google.inject.Provides;
import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.setting.Setting;
import jakarta.inject.Singleton;
import java.util.List;

/** Guice module for scheduled actions. */
public final class SchedulesModule extends FeatureModule {
  /** The configured schedules: local schedules first, then those from shared settings. */
  public static final Setting.Structured<ScheduledAction> SCHEDULES =
      new Setting.Structured<>(
          "schedules",
          ScheduledAction.COUNT_MAX,
          ScheduleReader::read,
          ScheduledAction::name,
          ScheduledAction::text);

  @Override
  public List<Setting<?>> settings() {
    return List.of(SCHEDULES);
  }

  @Provides
  @Singleton
  SchedulesFeature schedules(FeatureContext node, ScheduleSource source) {
    return new SchedulesFeature(node, source);
  }

  @ProvidesIntoSet
  Feature feature(SchedulesFeature schedules) {
    return schedules;
  }

  @ProvidesIntoSet
  ExecutionHook hook(SchedulesFeature schedules) {
    return schedules;
  }

  @ProvidesIntoSet
  AfterCommitHook settingsWatcher(SchedulesFeature schedules) {
    return AfterCommitHook.of((node, now) -> schedules.startTimerIfNeeded());
  }
}
