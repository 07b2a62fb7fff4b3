package io.echofield.swarmkit.feature.group;

import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.core.alarm.AlarmSettings;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;

/** Tasks for several machines, rolls, and the report after a reboot. */
public final class GroupModule extends FeatureModule {
  @ProvidesIntoSet
  Feature feature(FeatureContext node, AlarmSettings alarms) {
    return new GroupFeature(node, alarms);
  }

  @ProvidesIntoSet
  ExecutionHook reportReboots(FeatureContext node) {
    return new RebootReport(node);
  }
}
