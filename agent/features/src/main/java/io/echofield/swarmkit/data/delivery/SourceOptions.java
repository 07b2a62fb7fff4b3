package io.echofield.swarmkit.data.delivery;

import java.util.Optional;

/** The settings that sources of all kinds have. */
public interface SourceOptions {
  SourceKind kind();

  String name();

  /** Returns how long data may remain undelivered before a problem is reported. */
  long maxWaitMillis();

  /** Returns how long the source may go without new data before a problem is reported. */
  Optional<Long> expectMillis();

  /** Whether the data may use metered links. */
  boolean metered();
}
