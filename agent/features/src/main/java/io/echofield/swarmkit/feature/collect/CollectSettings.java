package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.setting.SettingValues;

/**
 * Provides the node's current settings, including shared settings. Thread-safe and non-blocking.
 */
public interface CollectSettings {
  SettingValues current();

  default boolean hasSharedSettings() {
    return false;
  }

  /** Whether the owner lets shared settings collect messages. */
  default boolean acceptsSharedTopics() {
    return false;
  }
}
