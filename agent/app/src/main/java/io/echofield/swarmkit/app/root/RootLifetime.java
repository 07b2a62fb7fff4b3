package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.machine.Daemons;
import java.util.concurrent.TimeUnit;

/**
 * Ends the process with root's rights if a caller or an action hangs, so that it does not keep one
 * of the few connections from repairs. The unit cannot do that: it must allow the longest script.
 *
 * <p>Delays the end if the machine shuts down, so that an action which asked for that still gets
 * its result.
 */
final class RootLifetime implements AutoCloseable {
  /** For the request and any action but a script. */
  private static final long SECONDS_MAX = 90;

  /** Less than {@code TimeoutStopSec} of the unit. */
  private static final long SHUTDOWN_MILLIS_MAX = 8_000;

  private final Thread thread = Daemons.thread("lifetime", this::watch);
  private volatile long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);

  private RootLifetime() {}

  static RootLifetime start() {
    RootLifetime lifetime = new RootLifetime();

    lifetime.thread.start();
    Runtime.getRuntime().addShutdownHook(new Thread(lifetime::awaitAnswer, "shutdown"));
    return lifetime;
  }

  /** Allows so much more time. One thread. */
  void extend(long nanos) {
    long end = endNanos;
    endNanos = end + nanos;
  }

  private void watch() {
    try {
      while (endNanos - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.sleep(endNanos - System.nanoTime());
      }
      Runtime.getRuntime().halt(1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // it has answered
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
