package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.function.Function;

/** What an item of the inbox may do on the node's thread. */
interface NodeLoop {
  /**
   * Applies an event; its effects follow after the batch's commit. The event is dropped while the
   * store cannot be read.
   */
  void apply(Function<Now, Event> event);

  /** Runs this after the batch's commit, or after the core was rebuilt if the store failed. */
  void afterwards(Runnable last);
}
