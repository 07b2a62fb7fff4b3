package io.echofield.swarmkit.feature.shared;

import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;

/** Checks, limits and rules that an operator shares with the swarm. */
public final class SharedSettingsModule extends FeatureModule {
  @ProvidesIntoSet
  Feature feature(FeatureContext node, NodeConfiguration configuration) {
    return new SharedSettingsFeature(node, configuration);
  }
}
