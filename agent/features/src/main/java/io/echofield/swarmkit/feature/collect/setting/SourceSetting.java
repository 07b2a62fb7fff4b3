package io.echofield.swarmkit.feature.collect.setting;

import io.echofield.swarmkit.data.delivery.SourceOptions;
import java.util.Optional;

/** One item of the setting {@code collect}. */
public sealed interface SourceSetting extends SourceOptions permits FolderSetting, TopicSetting {

  long MAX_WAIT_MILLIS_DEFAULT = 86_400_000;

  /** Returns {@code max_wait} in milliseconds, if the user has written it. */
  Optional<Long> maxWait();

  @Override
  default long maxWaitMillis() {
    return maxWait().orElse(MAX_WAIT_MILLIS_DEFAULT);
  }

  /** Whether the item comes from shared settings, and so needs the owner's consent. */
  boolean shared();

  /** Returns a copy that needs the owner's consent. */
  SourceSetting asShared();

  /** Returns the item as {@code config show} prints it. */
  String text();
}
