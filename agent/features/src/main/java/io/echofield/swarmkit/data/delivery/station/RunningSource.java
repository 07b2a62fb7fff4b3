package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceOptions;
import io.echofield.swarmkit.wire.collect.KnownSource;

/** A source on its own thread. Thread-safe; only {@link #call} blocks. */
public interface RunningSource extends Confined<Source> {
  SourceOptions options();

  /** Returns the state after the latest step. */
  KnownSource status();

  /** Returns a number that changes when there may be more for a carrier. */
  long revision();
}
