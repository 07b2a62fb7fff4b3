package io.echofield.swarmkit.feature.retention;

import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.Groups;

/** Guice module for {@code swarm keep}, retention floors and the archive. */
public final class RetentionModule extends FeatureModule {
  @ProvidesIntoSet
  Feature archive(FeatureContext node) {
    return new ArchivedTasks(node);
  }

  @ProvidesIntoSet
  Feature feature(FeatureContext node, RetentionPort port, Groups groups) {
    return new RetentionFeature(node, port, groups);
  }
}
