package io.echofield.swarmkit.feature.retention;

import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;

/** {@code swarm keep}, floors and the archive. */
public final class RetentionModule extends FeatureModule {
  @ProvidesIntoSet
  Feature feature(FeatureContext node, RetentionPort port) {
    return new RetentionFeature(node, port);
  }
}
