package io.echofield.swarmkit.feature.carry;

import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;

/** Guice module for syncing through bundle files that users carry between nodes. */
public final class CarryModule extends FeatureModule {
  @ProvidesIntoSet
  Feature feature(FeatureContext node, InboxStore store, CarryKeys keys) {
    return new CarryFeature(node, store, keys);
  }
}
