package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs blocking jobs in the background and reports their completion as events. Called on the driver
 * thread; returns immediately.
 */
public interface Jobs {
  void start(Job job, Consumer<Function<Now, Event>> onEnd);

  /** Gives running work up to {@code graceMillis} to end, then abandons it. Scripts continue. */
  void stop(long graceMillis);
}
