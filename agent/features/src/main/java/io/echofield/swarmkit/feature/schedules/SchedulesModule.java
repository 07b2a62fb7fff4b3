package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.setting.Setting;
import java.util.List;

/** The schedules of a machine. */
public final class SchedulesModule extends FeatureModule {
  /** The machine's own schedules, then shared ones. */
  public static final Setting<List<ScheduledAction>> SCHEDULES = Setting.list("schedules");
}
