package io.echofield.swarmkit.app.features;

import io.echofield.swarmkit.feature.Feature;

/**
 * Port: creates the features that work with links, whose code is in {@code app}. {@link Features}
 * cannot name their classes, because they use the settings, which use that list.
 */
public interface LinkFeatures {
  /** Returns the feature that syncs with neighbours while the node is cut off. */
  Feature nearby();

  /** Returns the feature that adds the brokers found by mDNS to {@code link.list}. */
  Feature unusedBrokers();

  /** Returns the feature behind {@code link share}. */
  Feature sharedLinks();

  /** Returns the feature that notices when this machine's address changes. */
  Feature addressWatch();
}
