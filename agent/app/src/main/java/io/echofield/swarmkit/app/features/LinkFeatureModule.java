package io.echofield.swarmkit.app.features;

import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureModule;
import java.util.function.Function;

/** Binds one of the {@link LinkFeatures}. */
final class LinkFeatureModule extends FeatureModule {
  private final Function<LinkFeatures, Feature> factory;

  LinkFeatureModule(Function<LinkFeatures, Feature> factory) {
    this.factory = factory;
  }

  @ProvidesIntoSet
  Feature feature(LinkFeatures features) {
    return factory.apply(features);
  }
}
