package io.echofield.swarmkit.feature.collect;

import java.util.Optional;

/** One item of the setting {@code collect}. */
public sealed interface SourceSetting permits CollectSource, TopicSource {
  String name();

  /** Returns how long data may remain undelivered before a problem is reported. */
  long maxWaitMillis();

  /** Returns how long the source may go without new data before a problem is reported. */
  Optional<Long> expectMillis();

  /** Whether the data may use metered links. */
  boolean metered();

  /** Whether the item comes from shared settings, and so needs the owner's consent. */
  boolean shared();

  /** Returns a copy that needs the owner's consent. */
  SourceSetting asShared();

  /** Returns the item as {@code config show} prints it. */
  String text();
}
