package io.echofield.swarmkit.feature.collect.setting;

import io.echofield.swarmkit.data.delivery.SourceOptions;

/** One item of the setting {@code collect}. */
public sealed interface SourceSetting extends SourceOptions permits FolderSetting, TopicSetting {

  /** Whether the item comes from shared settings, and so needs the owner's consent. */
  boolean shared();

  /** Returns a copy that needs the owner's consent. */
  SourceSetting asShared();

  /** Returns the item as {@code config show} prints it. */
  String text();
}
