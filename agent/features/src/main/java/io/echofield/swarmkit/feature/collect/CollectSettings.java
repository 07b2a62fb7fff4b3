package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.setting.SettingValues;

/** Port: the settings that a node has now, including shared ones. Thread-safe, and never blocks. */
public interface CollectSettings {
  SettingValues current();
}
