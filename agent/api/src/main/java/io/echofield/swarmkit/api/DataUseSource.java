package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.DataUse;
import java.util.Optional;

/** Port that provides the data usage of links. Thread-safe; never blocks. */
public interface DataUseSource {
  /** Returns the data usage of a link so far, or empty if it is not measured. */
  Optional<DataUse> usageOf(LinkName link);
}
