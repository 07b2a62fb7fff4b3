package io.echofield.swarmkit.tools.cli.agent;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Sends keep-alive messages to a watchdog only while the driver thread is responsive.
 *
 * <p>Each tick pings that thread and sends a keep-alive once it replies. At most one ping is
 * outstanding. Call {@link #tick} from a single thread.
 */
final class WatchdogFeeder {
  private final Supplier<CompletableFuture<Boolean>> livenessCheck;
  private final Runnable keepAlive;
  private CompletableFuture<?> pendingCheck = CompletableFuture.completedFuture(null);

  /**
   * @param livenessCheck sends a request to the driver thread; see {@link
   *     io.echofield.swarmkit.app.Agent#alive}
   * @param keepAlive sends the keep-alive message. Runs on the thread that brings the answer, and
   *     must not block.
   */
  WatchdogFeeder(Supplier<CompletableFuture<Boolean>> livenessCheck, Runnable keepAlive) {
    this.livenessCheck = livenessCheck;
    this.keepAlive = keepAlive;
  }

  /** Called at each keep-alive interval. */
  void tick() {
    if (pendingCheck.isDone()) {
      pendingCheck =
          livenessCheck
              .get()
              .thenAccept(alive -> {
                if (alive) {
                  keepAlive.run();
                }
              });
    }
  }
}
