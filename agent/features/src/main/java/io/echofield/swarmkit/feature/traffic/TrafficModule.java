package io.echofield.swarmkit.feature.traffic;

import com.google.inject.Provides;
import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.api.DataUseSource;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import jakarta.inject.Singleton;

/** Counts the traffic of links, and enforces their budgets. */
public final class TrafficModule extends FeatureModule {
  @Provides
  @Singleton
  TrafficFeature traffic(FeatureContext node, Tariffs tariffs) {
    return new TrafficFeature(node, tariffs);
  }

  @ProvidesIntoSet
  Feature feature(TrafficFeature traffic) {
    return traffic;
  }

  @Provides
  DataUseSource dataUse(TrafficFeature traffic) {
    return traffic::usage;
  }
}
