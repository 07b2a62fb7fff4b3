package io.echofield.swarmkit.app.features;

import io.echofield.swarmkit.feature.Feature;

/**
 * Creates the link-related features, which are implemented in {@code app}. {@link Features} cannot
 * refer to them directly without a dependency cycle through the settings.
 */
public interface LinkFeatures {
  /** Returns the feature that syncs with neighbours while the node is cut off. */
  Feature nearby();

  /** Returns the feature that adds the brokers found by mDNS to {@code link.list}. */
  Feature unusedBrokers();

  /** Returns the feature that implements {@code link share}. */
  Feature sharedLinks();

  /** Returns the feature that notices when this machine's address changes. */
  Feature addressWatch();
}
