package io.echofield.swarmkit.feature.group;

import com.google.inject.Provides;
import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.GroupHook;
import io.echofield.swarmkit.feature.Groups;
import io.echofield.swarmkit.feature.ScriptTexts;
import java.util.Set;

/** Guice module for multi-machine tasks, rolls and reboot confirmation. */
public final class GroupModule extends FeatureModule {
  @ProvidesIntoSet
  Feature feature(
      FeatureContext node, IncidentSettings incidents, ScriptTexts scripts, Set<GroupHook> hooks) {
    return new GroupFeature(node, incidents, new RollTexts(node, scripts), new GroupHooks(hooks));
  }

  @Provides
  Groups groups(FeatureContext node) {
    return new StoredGroups(node);
  }

  @ProvidesIntoSet
  ExecutionHook checkTexts(FeatureContext node, ScriptTexts scripts) {
    return new RollTexts(node, scripts);
  }

  @ProvidesIntoSet
  ExecutionHook reportReboots(FeatureContext node) {
    return new RebootReport(node);
  }

  @ProvidesIntoSet
  GroupHook awaitReboots() {
    return new RebootRolls();
  }
}
