package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.setting.SettingValues;

/**
 * Provides the node's current settings, including shared settings. Thread-safe and non-blocking.
 */
public interface CollectSettings {
  SettingValues current();
}
