package io.echofield.swarmkit.feature.pause;

import com.google.inject.Provides;
import com.google.inject.multibindings.ProvidesIntoMap;
import com.google.inject.multibindings.ProvidesIntoSet;
import com.google.inject.multibindings.StringMapKey;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.alert.Maintenance;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import jakarta.inject.Singleton;

/** Guice module for pausing a check, the node or the swarm. */
public final class PauseModule extends FeatureModule {
  @Provides
  @Singleton
  Pauses pauses(FeatureContext node) {
    return new Pauses(node.dataDir());
  }

  @ProvidesIntoSet
  Feature feature(FeatureContext node, PauseTargets targets, Pauses pauses) {
    return new PauseFeature(node, targets, pauses);
  }

  @ProvidesIntoSet
  ExecutionHook hook(Pauses pauses) {
    return new PauseHook(pauses);
  }

  @ProvidesIntoMap
  @StringMapKey(Maintenance.PAUSE)
  HealthCheck check(Pauses pauses) {
    return PausableCheck.ofNode(pauses);
  }
}
