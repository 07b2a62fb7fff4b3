package io.echofield.swarmkit.machine.service;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A system that runs services. */
interface ServiceManager {
  /** Returns the state of a service; empty if this manager does not know it. */
  Optional<Service> status(String name, long deadlineNanos)
      throws IOException, InterruptedException;

  /**
   * Like {@link #status}, but always queries the manager instead of relying on a cached process.
   */
  default Optional<Service> uncachedStatus(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    return status(name, deadlineNanos);
  }

  /** Returns the names of all services that this manager runs or could start, in any order. */
  List<String> names(long deadlineNanos) throws IOException, InterruptedException;

  /** Whether a service that was stopped on purpose looks as if it had failed. */
  default boolean reportsStopAsFailure(String name) throws IOException {
    return false;
  }

  /** Records the units that will stop with the service, so that {@link #start} starts them too. */
  default void prepareRestart(String name, long deadlineNanos)
      throws IOException, InterruptedException {}

  /**
   * Asks the service to stop, and waits no longer than the deadline.
   *
   * @return a note for the user; usually empty
   */
  String stop(String name, long deadlineNanos) throws IOException, InterruptedException;

  /**
   * Starts a service, even if it failed so often that its manager has given up.
   *
   * @return advice for the user despite the successful start; usually empty
   */
  String start(String name, long deadlineNanos) throws IOException, InterruptedException;
}
