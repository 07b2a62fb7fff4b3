package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.machine.Daemons;
import java.util.concurrent.TimeUnit;

/**
 * Terminates the root process if a caller or an action hangs, so that it does not occupy one of the
 * few connections that repairs need. The systemd unit cannot do that, because it must allow for the
 * longest script.
 *
 * <p>Delays the exit during a shutdown, so that the action that requested the shutdown still gets
 * its result.
 */
final class RootLifetime implements AutoCloseable {
  /** Time limit for reading the request and running any action other than a script. */
  private static final long SECONDS_MAX = 90;

  /** Maximum delay of the exit during a shutdown. Less than {@code TimeoutStopSec} of the unit. */
  private static final long SHUTDOWN_MILLIS_MAX = 8_000;

  private final Thread thread = Daemons.thread("lifetime", this::watch);
  private volatile long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);

  private RootLifetime() {}

  static RootLifetime start() {
    RootLifetime lifetime = new RootLifetime();

    lifetime.thread.start();
    Runtime.getRuntime().addShutdownHook(new Thread(lifetime::awaitAnswer, "shutdown"));
    return lifetime;
  }

  /** Extends the deadline by the given time. Not thread-safe. */
  void extend(long nanos) {
    long end = deadlineNanos;
    deadlineNanos = end + nanos;
  }

  private void watch() {
    try {
      while (deadlineNanos - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.sleep(deadlineNanos - System.nanoTime());
      }
      Runtime.getRuntime().halt(1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The request has been answered.
    }
  }

  private void awaitAnswer() {
    Daemons.awaitEnd(thread, SHUTDOWN_MILLIS_MAX);
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
