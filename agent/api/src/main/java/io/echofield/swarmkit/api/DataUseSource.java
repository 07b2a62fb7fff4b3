package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.DataUse;
import java.util.Optional;

/** Port: knows what links have moved on the wire. Any thread; never blocks. */
public interface DataUseSource {
  /** Returns what a link moved until now; empty if that is not counted. */
  Optional<DataUse> use(LinkName link);
}
