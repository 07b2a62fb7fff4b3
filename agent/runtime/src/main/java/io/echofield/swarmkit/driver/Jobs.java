package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Port: starts work that may block, and reports its end as an event. Called on the driver thread;
 * returns immediately.
 */
public interface Jobs {
  void start(Job job, Consumer<Function<Now, Event>> onEnd);

  /** Gives running work up to {@code graceMillis} to end, then abandons it. Scripts continue. */
  void stop(long graceMillis);
}
