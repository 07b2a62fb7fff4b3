package io.echofield.swarmkit.feature.encryption;

import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;

/** Guice module for enabling encryption. Frames and files are encrypted in {@code wire}. */
public final class EncryptionModule extends FeatureModule {
  @ProvidesIntoSet
  Feature feature(FeatureContext node, EncryptionSwitch encryption) {
    return new EncryptionFeature(node, encryption);
  }
}
