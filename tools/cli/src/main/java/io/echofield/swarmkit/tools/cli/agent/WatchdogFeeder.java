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
  private final Supplier<CompletableFuture<Boolean>> loop;
  private final Runnable feed;
  private CompletableFuture<?> asked = CompletableFuture.completedFuture(null);

  /**
   * @param loop sends a request to the driver thread; see {@link
   *     io.echofield.swarmkit.app.Agent#alive}
   * @param feed sends the keep-alive message. Runs on the thread that brings the answer, and must
   *     not block.
   */
  WatchdogFeeder(Supplier<CompletableFuture<Boolean>> loop, Runnable feed) {
    this.loop = loop;
    this.feed = feed;
  }

  /** Called at each keep-alive interval. */
  void tick() {
    if (asked.isDone()) {
      asked =
          loop.get()
              .thenAccept(
                  alive -> {
                    if (alive) {
                      feed.run();
                    }
                  });
    }
  }
}
