package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.app.SettingsResult;

/** Reads the options and files of an agent. */
public interface SettingsSource {
  SettingsResult read();
}
