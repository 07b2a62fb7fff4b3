package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.Optional;

/** Connects a {@link Source} to the folder or broker that its data comes from. Not thread-safe. */
public interface SourceInput {
  /**
   * Opens the source unless it is open, tells it what has changed, and returns it.
   *
   * @param base empty while the base is unreachable
   */
  Source refresh(Optional<BaseContact> base) throws IOException;

  /** Returns the longest pause before the next refresh, given the source's state. */
  long pauseMillisMax(SourceSummary summary);

  /** Releases until the next refresh whatever would keep a disk from being unmounted. */
  default void release() throws IOException {}

  /** Returns the folder that is named if the source hangs. Thread-safe. */
  RealFileTree folder();

  /** Closes the source if it is open. {@code failed} is true after an exception. */
  void close(boolean failed) throws IOException;
}
